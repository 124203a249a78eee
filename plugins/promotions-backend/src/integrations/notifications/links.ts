import { parseEntityRef } from '@backstage/catalog-model';

/*
 * Links are relative to `app.baseUrl`, as the notifications plugin and its
 * processors expect.
 */

export function promotionLink(promotionId: string): string {
  return `/promotions/runs/${encodeURIComponent(promotionId)}`;
}

export function decisionLink(
  pipeline: string,
  stage = '',
  freight = '',
): string {
  const query = new URLSearchParams({ pipeline, stage, freight });
  return `/promotions/approvals?${query}`;
}

export function stageLink(
  pipeline: { id: string; entityRef: string },
  stage: string | undefined,
): string {
  const { namespace, kind, name } = parseEntityRef(pipeline.entityRef);
  const path = [namespace, kind, name].map(encodeURIComponent).join('/');
  const query = new URLSearchParams({
    pipeline: pipeline.id,
    ...(stage !== undefined && { stage }),
  });
  return `/catalog/${path}/promotions?${query}`;
}

export function trainLink(trainId: string): string {
  return `/promotions/trains/${encodeURIComponent(trainId)}`;
}

import { Link } from './chain';
import { ReconcileContext } from './context';
import { z } from 'zod';
import { FLUX_KINDS, isStalled } from './objects';
import { BlockedLink, Blocker, findSuspension } from './blockers';

const REQUESTED_AT = 'reconcile.fluxcd.io/requestedAt';
const RESET_AT = 'reconcile.fluxcd.io/resetAt';
const RETRY_MS = 60_000;

/** The step's record of its requests, which these functions update. */
export const requestsSchema = z.object({
  reconciled: z.array(z.string()).default([]),
  /** The object that the step waits for. */
  requested: z.string().optional(),
  retriedAt: z.string().optional(),
});

type Requests = z.output<typeof requestsSchema>;

/** Requests each source once the previous one is ready, and returns the first that is not. */
export async function reconcileInOrder(
  links: Link[],
  context: ReconcileContext,
  requests: Requests,
  findBlocker: (link: Link) => Promise<Blocker>,
): Promise<BlockedLink | undefined> {
  for (const link of links.filter(
    it => !requests.reconciled.includes(it.label),
  )) {
    const blocker =
      findSuspension(link) ??
      (await request(link, context, requests)) ??
      (await findBlocker(link));
    if (blocker?.action === 'retry') {
      await retry(link, context, requests);
    }
    if (blocker) {
      return { link, ...blocker };
    }
    requests.reconciled.push(link.label);
  }
  return undefined;
}

/** Requests a reconciliation once, and waits until Flux has handled it. */
export async function request(
  link: Link,
  context: ReconcileContext,
  requests: Requests,
): Promise<Blocker> {
  if (link.kind === 'ExternalArtifact') {
    // No controller handles reconciliation requests for an ExternalArtifact.
    return undefined;
  }
  const { metadata, status } = link.object;
  const newest = metadata.annotations?.[REQUESTED_AT];
  if (requests.requested !== link.label || !newest) {
    // A reset repeats hooks such as migrations, so only a person's retry may cause one.
    const { retryOf, trigger } = context.promotion ?? {};
    const isReset =
      retryOf &&
      trigger === 'person' &&
      !context.task &&
      link.kind === 'HelmRelease' &&
      isStalled(link.object);
    await annotate(link, context, requests, isReset ? [RESET_AT] : []);
    return { action: 'wait', message: '' };
  }
  // Sources are shared, so a newer request that replaced this one also counts.
  const handled = status?.lastHandledReconcileAt ?? '';
  return [tokenOf(context, requests), newest].includes(handled)
    ? undefined
    : { action: 'wait', message: '' };
}

/** Repeats the request, at most once a minute. */
export async function retry(
  link: Link,
  context: ReconcileContext,
  requests: Requests,
) {
  const now = context.now();
  const last = Date.parse(requests.retriedAt ?? context.startedAt);
  if (link.kind !== 'ExternalArtifact' && now.getTime() - last >= RETRY_MS) {
    requests.retriedAt = now.toISOString();
    await annotate(link, context, requests);
  }
}

async function annotate(
  { kind, label, object, cluster }: Link,
  context: ReconcileContext,
  requests: Requests,
  moreKeys: string[] = [],
) {
  const annotations = Object.fromEntries(
    [REQUESTED_AT, ...moreKeys].map(key => [key, tokenOf(context, requests)]),
  );
  await cluster.patch(FLUX_KINDS[kind], object.metadata.name, {
    metadata: { annotations },
  });
  requests.requested = label;
}

function tokenOf(context: ReconcileContext, { retriedAt }: Requests): string {
  return `${retriedAt ?? context.startedAt} ${context.idempotencyKey}`;
}

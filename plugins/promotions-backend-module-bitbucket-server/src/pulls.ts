import { PullRequest } from '@promotions/backstage-plugin-promotions-node';
import { markersFromLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { ServerApi } from './ServerApi';

const MAX_PULLS = 500;
const MAX_ACTIVITIES = 100;

const STATES = { OPEN: 'open', MERGED: 'merged', DECLINED: 'closed' } as const;

const commit = z.object({ id: z.string() }).optional();

const user = z.object({ name: z.string() });

const ref = z.object({
  displayId: z.string(),
  latestCommit: z.string(),
  repository: z.object({ id: z.number() }),
});

export const pullSchema = z.object({
  id: z.number(),
  /** Increases with every change. A write must name the current one. */
  version: z.number(),
  state: z.enum(['OPEN', 'MERGED', 'DECLINED']),
  title: z.string(),
  description: z.string().default(''),
  draft: z.boolean().optional(),
  fromRef: ref,
  toRef: ref,
  reviewers: z.array(z.object({ user, status: z.string().optional() })),
  properties: z.object({ mergeCommit: commit }).optional(),
  links: z.object({ self: z.array(z.object({ href: z.string() })).min(1) }),
});

export type ServerPull = z.infer<typeof pullSchema> & { mergedBy?: string };

export function pullPath(api: ServerApi, number: number): string {
  return `${api.pathIn('api')}/pull-requests/${number}`;
}

export async function readPull(
  api: ServerApi,
  number: number,
): Promise<ServerPull> {
  const path = pullPath(api, number);
  const pull = await api.ask({ path }, { status: 200, schema: pullSchema });
  if (pull.state !== 'MERGED') {
    return pull;
  }
  const activities = await api.list(
    { path: `${path}/activities` },
    z.object({ action: z.string(), commit, user: user.optional() }),
    MAX_ACTIVITIES,
  );
  const merged = activities.find(({ action }) => action === 'MERGED');
  // The property is undocumented, and not part of every response.
  const mergeCommit = pull.properties?.mergeCommit ?? merged?.commit;
  return { ...pull, properties: { mergeCommit }, mergedBy: merged?.user?.name };
}

export function isFork({ fromRef, toRef }: ServerPull): boolean {
  return fromRef.repository.id !== toRef.repository.id;
}

/**
 * Returns pull requests, newest first. Excludes forks, whose branches can have
 * any name.
 */
export async function listPulls(
  api: ServerApi,
  filter: { state: 'OPEN' | 'ALL'; target: string; source?: string },
): Promise<PullRequest[]> {
  const { state, target, source } = filter;
  // The API filters by only one of the branches.
  const query = {
    state,
    direction: source ? 'OUTGOING' : 'INCOMING',
    at: `refs/heads/${source ?? target}`,
  };
  const pulls = await api.list(
    { path: `${api.pathIn('api')}/pull-requests`, query },
    pullSchema,
    MAX_PULLS,
  );
  return pulls
    .filter(pull => pull.toRef.displayId === target && !isFork(pull))
    .map(toPullRequest)
    .sort((a, b) => b.number - a.number);
}

export function toPullRequest(pull: ServerPull): PullRequest {
  const { id: number, fromRef, toRef } = pull;
  const mergeCommit = pull.properties?.mergeCommit?.id;
  return {
    id: String(number),
    number,
    url: pull.links.self[0].href,
    state: STATES[pull.state],
    title: pull.title,
    body: markersFromLinks(pull.description),
    sourceBranch: fromRef.displayId,
    targetBranch: toRef.displayId,
    head: fromRef.latestCommit,
    draft: pull.draft || undefined,
    ...(mergeCommit && { mergeCommit, mergedBy: pull.mergedBy }),
  };
}

import { PullRequest } from '@promotions/backstage-plugin-promotions-node';
import { markersFromLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { CloudApi } from './CloudApi';
import { fullHash } from './commits';

const STATES = {
  OPEN: 'open',
  MERGED: 'merged',
  DECLINED: 'closed',
  SUPERSEDED: 'closed',
} as const;

const stateSchema = z.enum(['OPEN', 'MERGED', 'DECLINED', 'SUPERSEDED']);
const commit = z.object({ hash: z.string() }).nullish();

/** The commit and the repository are null if a fork was deleted. */
const endpoint = z.object({
  branch: z.object({
    name: z.string(),
    merge_strategies: z.array(z.string()).optional(),
  }),
  commit,
  repository: z.object({ full_name: z.string() }).nullish(),
});

export const pullSchema = z.object({
  id: z.number(),
  state: stateSchema,
  title: z.string(),
  summary: z.object({ raw: z.string() }),
  draft: z.boolean().optional(),
  queued: z.boolean().optional(),
  source: endpoint,
  destination: endpoint,
  merge_commit: commit,
  closed_by: z.object({ display_name: z.string().optional() }).nullish(),
  reviewers: z
    .array(z.object({ uuid: z.string(), account_id: z.string().optional() }))
    .optional(),
  participants: z
    .array(
      z.object({
        state: z.string().nullish(),
        user: z.object({ display_name: z.string().optional() }).nullish(),
      }),
    )
    .optional(),
  links: z.object({ html: z.object({ href: z.string() }) }),
});

export type CloudPull = z.infer<typeof pullSchema>;

export function readPull(api: CloudApi, number: number): Promise<CloudPull> {
  return api.ask(
    {
      path: `/pullrequests/${number}`,
      query: { fields: '+destination.branch.merge_strategies' },
    },
    { status: 200, schema: pullSchema },
  );
}

export function isFork({ source, destination }: CloudPull): boolean {
  return source.repository?.full_name !== destination.repository?.full_name;
}

/**
 * Returns pull requests, newest first. Excludes forks, whose branches can have
 * any name.
 */
export async function listPulls(
  api: CloudApi,
  filter: { state: 'open' | 'all'; target: string; source?: string },
  maxItems: number,
): Promise<PullRequest[]> {
  const { state, target, source } = filter;
  const states = state === 'open' ? ['OPEN'] : stateSchema.options;
  const equals = (field: string, value: string) =>
    `${field} = ${JSON.stringify(value)}`;
  // Bitbucket may ignore the parameter `state` if there is a `q`.
  const conditions = [
    `(${states.map(each => equals('state', each)).join(' OR ')})`,
    equals('destination.branch.name', target),
    ...(source ? [equals('source.branch.name', source)] : []),
  ];
  const query: Array<[string, string]> = [
    ...states.map((each): [string, string] => ['state', each]),
    ['q', conditions.join(' AND ')],
    ['sort', '-id'],
  ];
  const pulls = await api.list(
    { path: '/pullrequests', query },
    pullSchema,
    maxItems,
  );
  const found = [];
  for (const pull of pulls.filter(each => !isFork(each))) {
    found.push(await toPullRequest(api, pull));
  }
  return found;
}

export async function toPullRequest(
  api: CloudApi,
  pull: CloudPull,
): Promise<PullRequest> {
  const { id: number, source, destination } = pull;
  const state = STATES[pull.state];
  const head = source.commit?.hash ?? '';
  const merged = state === 'merged' && pull.merge_commit?.hash;
  const mergeCommit = merged && (await fullHash(api, merged));
  if (merged && !mergeCommit) {
    throw new Error(
      `Bitbucket did not find the merge commit ${merged} of pull request #${number}. Try again later.`,
    );
  }
  return {
    id: String(number),
    number,
    url: pull.links.html.href,
    state,
    title: pull.title,
    body: markersFromLinks(pull.summary.raw),
    sourceBranch: source.branch.name,
    targetBranch: destination.branch.name,
    head: (head && (await fullHash(api, head))) || head,
    draft: pull.draft || undefined,
    ...(mergeCommit && { mergeCommit, mergedBy: pull.closed_by?.display_name }),
  };
}

import { PullRequest } from '@promotions/backstage-plugin-promotions-node';
import { splitMarkers } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { AzureApi } from './AzureApi';

const MAX_PULLS = 500;

const STATES = {
  active: 'open',
  completed: 'merged',
  abandoned: 'closed',
} as const;

const commit = z.object({ commitId: z.string() }).optional();
const branch = z.string().transform(ref => ref.replace(/^refs\/heads\//, ''));

const pullSchema = z.object({
  pullRequestId: z.number(),
  status: z.enum(['active', 'completed', 'abandoned']),
  title: z.string(),
  description: z.string().default(''),
  sourceRefName: branch,
  targetRefName: branch,
  isDraft: z.boolean().optional(),
  closedDate: z.string().optional(),
  closedBy: z.object({ displayName: z.string().optional() }).optional(),
  /** A negative vote is "Wait for author" or "Reject". */
  reviewers: z
    .array(
      z.object({
        displayName: z.string().default('a reviewer'),
        vote: z.number().default(0),
      }),
    )
    .optional(),
  forkSource: z.object({}).optional(),
  mergeStatus: z.string().optional(),
  mergeFailureMessage: z.string().optional(),
  lastMergeSourceCommit: commit,
  /** Only a test merge while the pull request is active. */
  lastMergeCommit: commit,
  repository: z.object({ project: z.object({ id: z.string() }) }),
});

export type AzurePull = z.infer<typeof pullSchema>;

export const expectedPull = { status: 200, schema: pullSchema };

export function pullPath(api: AzureApi, number: number): string {
  return `${api.repository}/pullrequests/${number}`;
}

export function readPull(api: AzureApi, number: number): Promise<AzurePull> {
  return api.ask({ path: pullPath(api, number) }, expectedPull);
}

/**
 * Returns pull requests, newest first, with descriptions of at most 400
 * characters. Excludes forks, whose branches can have any name.
 */
export async function listPulls(
  api: AzureApi,
  filter: { status: 'active' | 'all'; target: string; source?: string },
): Promise<PullRequest[]> {
  const { status, target, source } = filter;
  const query = {
    'searchCriteria.status': status,
    'searchCriteria.targetRefName': `refs/heads/${target}`,
    ...(source && { 'searchCriteria.sourceRefName': `refs/heads/${source}` }),
  };
  const pulls = await api.list(
    { path: `${api.repository}/pullrequests`, query },
    pullSchema,
    { maxItems: MAX_PULLS },
  );
  return pulls
    .filter(pull => !pull.forkSource)
    .map(pull => toPullRequest(api, pull))
    .sort((a, b) => b.number - a.number);
}

/** Moves the markers to the start, so that lists do not cut them off. */
export function toDescription(body: string): string {
  const { markers, text } = splitMarkers(body);
  return markers ? `${markers}\n\n${text}` : body;
}

export function toPullRequest(api: AzureApi, pull: AzurePull): PullRequest {
  const { pullRequestId: number, lastMergeCommit } = pull;
  const state = STATES[pull.status];
  return {
    id: String(number),
    number,
    url: `${api.webUrl}/pullrequest/${number}`,
    state,
    title: pull.title,
    body: pull.description,
    sourceBranch: pull.sourceRefName,
    targetBranch: pull.targetRefName,
    head: pull.lastMergeSourceCommit?.commitId ?? '',
    mergedAt: state === 'merged' ? pull.closedDate : undefined,
    mergedBy: state === 'merged' ? pull.closedBy?.displayName : undefined,
    draft: pull.isDraft || undefined,
    ...(pull.mergeStatus === 'conflicts' && { conflict: 'confirmed' }),
    ...(pull.mergeStatus === 'queued' && { conflict: 'checking' }),
    ...(state === 'merged' &&
      lastMergeCommit && { mergeCommit: lastMergeCommit.commitId }),
  };
}

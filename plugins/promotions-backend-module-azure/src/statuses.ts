import {
  CommitStatus,
  CommitStatuses,
} from '@promotions/backstage-plugin-promotions-node';
import {
  resolveCommit,
  toCommitStatuses,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { AzureApi } from './AzureApi';
import { resolveRef } from './refs';

const MAX_STATUSES = 1_000;

/** Any other state counts as a failure. */
const STATES = new Map<string, CommitStatus['state']>([
  ['succeeded', 'passed'],
  ['pending', 'pending'],
  ['notSet', 'pending'],
  ['notApplicable', 'skipped'],
  ['partiallySucceeded', 'skipped'],
]);

const statusSchema = z.object({
  // The API omits default values.
  state: z.string().default('notSet'),
  context: z.object({ name: z.string(), genre: z.string().nullish() }),
  targetUrl: z.string().nullish(),
});

/** Returns the latest status of each context of a commit, branch or tag. */
export async function readStatuses(
  api: AzureApi,
  ref: string,
): Promise<CommitStatuses> {
  const commit = await resolveCommit(
    ref,
    async () =>
      (await resolveRef(api, `heads/${ref}`)) ?? resolveRef(api, `tags/${ref}`),
  );
  const latest = await api.list(
    {
      path: `${api.repository}/commits/${commit}/statuses`,
      query: { latestOnly: 'true' },
    },
    statusSchema,
    { maxItems: MAX_STATUSES, prefix: '' },
  );
  return toCommitStatuses(
    latest.map(({ context: { genre, name }, state, targetUrl }) => ({
      name: genre ? `${genre}/${name}` : name,
      state: STATES.get(state) ?? 'failed',
      url: targetUrl,
    })),
    MAX_STATUSES,
  );
}

import {
  CommitStatus,
  CommitStatuses,
} from '@promotions/backstage-plugin-promotions-node';
import {
  resolveCommit,
  toCommitStatuses,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { newestCommit } from './commits';
import { ServerApi } from './ServerApi';

/** The API returns no more. */
const MAX_STATUSES = 100;

/** Any other state counts as a failure. */
const STATES = new Map<string, CommitStatus['state']>([
  ['SUCCESSFUL', 'passed'],
  ['INPROGRESS', 'pending'],
  ['UNKNOWN', 'skipped'],
]);

const statusSchema = z.object({
  key: z.string(),
  parent: z.string().nullish(),
  state: z.string(),
  url: z.string().nullish(),
});

/** Names each build as required builds do: by its parent's key, or its own. */
export async function readStatuses(
  api: ServerApi,
  ref: string,
): Promise<CommitStatuses> {
  const commit = await resolveCommit(ref, () =>
    newestCommit(api, { until: ref }),
  );
  const statuses = await api.list(
    {
      path: `/build-status/latest/commits/${commit}`,
      query: { orderBy: 'NEWEST' },
    },
    statusSchema,
    MAX_STATUSES,
  );
  const all = toCommitStatuses(
    statuses.map(({ key, parent, state, url }) => ({
      name: parent || key,
      state: STATES.get(state) ?? 'failed',
      url,
    })),
    MAX_STATUSES,
  );
  // A key has one status for each branch on which the commit was built.
  const isLatest = (index: number) =>
    statuses.findIndex(({ key }) => key === statuses[index].key) === index;
  return { ...all, statuses: all.statuses.filter((_, i) => isLatest(i)) };
}

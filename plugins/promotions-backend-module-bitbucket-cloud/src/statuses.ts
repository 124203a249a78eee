import {
  CommitStatus,
  CommitStatuses,
} from '@promotions/backstage-plugin-promotions-node';
import {
  resolveCommit,
  toCommitStatuses,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { CloudApi } from './CloudApi';
import { resolveRef } from './commits';

const MAX_STATUSES = 500;

/** Any other state counts as a failure. */
const STATES = new Map<string, CommitStatus['state']>([
  ['SUCCESSFUL', 'passed'],
  ['INPROGRESS', 'pending'],
]);

const statusSchema = z.object({
  key: z.string(),
  state: z.string(),
  url: z.string().nullish(),
});

/** Names each build by its key, because its `name` changes with every run. */
export async function readStatuses(
  api: CloudApi,
  ref: string,
): Promise<CommitStatuses> {
  const commit = await resolveCommit(
    ref,
    async () =>
      (await resolveRef(api, 'branches', ref)) ?? resolveRef(api, 'tags', ref),
  );
  const statuses = await api.list(
    { path: `/commit/${commit}/statuses` },
    statusSchema,
    MAX_STATUSES,
  );
  return toCommitStatuses(
    statuses.map(({ key, state, url }) => ({
      name: key,
      state: STATES.get(state) ?? 'failed',
      url,
    })),
    MAX_STATUSES,
  );
}

import {
  CommitStatus,
  CommitStatuses,
} from '@promotions/backstage-plugin-promotions-node';
import { isUnreadable } from '@promotions/backstage-plugin-promotions-node/internal';
import { currentChecks, stateOf } from './checkRuns';
import { checkRunsSchema, combinedStatusSchema } from './responses';
import { GithubApi } from './GithubApi';
import { STATUSES } from './errors';

const PER_PAGE = 100;
const MAX_PAGES = 10;
const PAGE_LIMIT = { pages: MAX_PAGES, perPage: PER_PAGE };

/** Check runs and commit statuses have separate endpoints and permissions. */
const KINDS: Array<{
  name: string;
  read(
    api: GithubApi,
    commitPath: string,
  ): Promise<{ found: CommitStatus[]; listed: number }>;
}> = [
  {
    name: 'checks',
    read: async (api, path) => {
      const runs = await api.pages(
        { path: `${path}/check-runs` },
        checkRunsSchema.transform(response => response.check_runs),
        PAGE_LIMIT,
      );
      return { found: await currentChecks(api, runs), listed: runs.length };
    },
  },
  {
    name: 'commit statuses',
    read: async (api, path) => {
      const statuses = await api.pages(
        { path: `${path}/status` },
        combinedStatusSchema.transform(response => response.statuses),
        PAGE_LIMIT,
      );
      const found = statuses.map(status => ({
        name: status.context,
        state: stateOf(status.state),
        url: status.target_url ?? undefined,
      }));
      return { found, listed: found.length };
    },
  },
];

/** @throws TerminalError if neither kind can be read */
export async function readStatuses(
  api: GithubApi,
  ref: string,
): Promise<CommitStatuses> {
  const { refusals, ...found } = await readableStatuses(api, ref);
  if (refusals.length === KINDS.length) {
    throw refusals.at(-1);
  }
  return found;
}

/**
 * Reads the kinds that the credentials allow. Fine-grained tokens can read only
 * commit statuses, because GitHub offers no checks permission for them.
 */
export async function readableStatuses(
  api: GithubApi,
  ref: string,
): Promise<CommitStatuses & { refusals: unknown[] }> {
  const commit = ref.split('/').map(encodeURIComponent).join('/');
  const statuses: CommitStatus[] = [];
  const refusals: unknown[] = [];
  let incomplete: string | undefined;
  for (const { name, read } of KINDS) {
    try {
      const { found, listed } = await read(api, `/commits/${commit}`);
      statuses.push(...found);
      if (listed === MAX_PAGES * PER_PAGE) {
        incomplete = `Only the first ${
          MAX_PAGES * PER_PAGE
        } ${name} are read. List the relevant ones in \`required\`.`;
      }
    } catch (error) {
      if (!isUnreadable(error)) {
        throw error;
      }
      refusals.push(error);
      incomplete = `The credentials cannot read ${name}. Ask an administrator for a GitHub App or a classic token with ${STATUSES.access}.`;
    }
  }
  return { statuses, incomplete, refusals };
}

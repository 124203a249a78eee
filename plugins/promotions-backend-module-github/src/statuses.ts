import {
  CommitStatus,
  CommitStatuses,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { checkRunsSchema, combinedStatusSchema } from './responses';
import { GithubApi } from './GithubApi';
import { STATUSES } from './errors';

const PER_PAGE = 100;
const MAX_PAGES = 10;

/** Any other conclusion or state counts as a failure. */
const STATES = new Map<string | null, CommitStatus['state']>([
  ['success', 'passed'],
  ['neutral', 'passed'],
  ['skipped', 'skipped'],
  ['pending', 'pending'],
]);

/** Check runs and commit statuses have separate endpoints and permissions. */
const KINDS: Array<{
  name: string;
  path: string;
  schema: z.ZodType<CommitStatus[]>;
}> = [
  {
    name: 'checks',
    path: 'check-runs',
    schema: checkRunsSchema.transform(response =>
      response.check_runs.map(run => ({
        name: run.name,
        state:
          run.status === 'completed'
            ? STATES.get(run.conclusion) ?? 'failed'
            : 'pending',
        url: run.html_url ?? undefined,
      })),
    ),
  },
  {
    name: 'commit statuses',
    path: 'status',
    schema: combinedStatusSchema.transform(response =>
      response.statuses.map(status => ({
        name: status.context,
        state: STATES.get(status.state) ?? 'failed',
        url: status.target_url ?? undefined,
      })),
    ),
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
  for (const { name, path, schema } of KINDS) {
    try {
      const listed = await api.pages(
        { path: `/commits/${commit}/${path}` },
        schema,
        { pages: MAX_PAGES, perPage: PER_PAGE },
      );
      statuses.push(...listed);
      if (listed.length === MAX_PAGES * PER_PAGE) {
        incomplete = `Only the first ${
          MAX_PAGES * PER_PAGE
        } ${name} are read. List the relevant ones in \`required\`.`;
      }
    } catch (error) {
      if (!isTerminal(error)) {
        throw error;
      }
      refusals.push(error);
      incomplete = `The credentials cannot read ${name}. Ask an administrator for a GitHub App or a classic token with ${STATUSES.access}.`;
    }
  }
  return { statuses, incomplete, refusals };
}

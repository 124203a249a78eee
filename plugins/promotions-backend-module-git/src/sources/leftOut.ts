import { LeftOut } from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { SkippedRevision } from '../filters/selectCommits';
import { CommitRange, listHashes, LocalRepository } from './commits';

/** Maximum number of new commits per poll that are explained. */
const MAX_EXPLAINED_COMMITS = 1_000;

/** Stored in the cursor, because each commit is examined only once. */
export const excludedSchema = z.array(
  z.object({
    reason: z.string(),
    versions: z.array(z.string()),
    count: z.number(),
  }),
);

export function toLeftOut({ name, reason }: SkippedRevision): LeftOut {
  return {
    name,
    reason: `${reason.charAt(0).toUpperCase()}${reason.slice(1)}.`,
  };
}

/** Explains each commit of a range that was not selected, oldest first. */
export async function leftOutCommits(
  local: LocalRepository,
  range: CommitRange,
  poll: {
    commits: Array<{ commit: string }>;
    own: SkippedRevision[];
    limit: number;
  },
): Promise<LeftOut[]> {
  const { paths } = range;
  const all = await listHashes(
    local,
    { ...range, paths: [] },
    MAX_EXPLAINED_COMMITS,
  );
  const matching = new Set(
    paths.length > 0
      ? await listHashes(local, range, MAX_EXPLAINED_COMMITS)
      : all,
  );
  return all
    .filter(hash => !poll.commits.some(({ commit }) => commit === hash))
    .reverse()
    .map(hash =>
      toLeftOut(
        poll.own.find(({ name }) => hash.startsWith(name)) ?? {
          name: hash.slice(0, 8),
          reason: matching.has(hash)
            ? `beyond the limit of ${poll.limit} per poll`
            : `no change to ${paths.join(', ')}`,
        },
      ),
    );
}

import { groupLeftOut } from '@promotions/backstage-plugin-promotions-common/internal';
import { Discovery } from '@promotions/backstage-plugin-promotions-node';
import { temporaryDirectory } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { selectCommits, skippedNotes } from '../filters/selectCommits';
import { checkBranch } from '../git/arguments';
import { Access } from '../git/environment';
import { describeMissingBranch } from '../git/missingBranch';
import { defaultBranch, listingSignal, listRemote } from '../git/remote';
import { commonAncestor, countCommits } from './commits';
import { artifactBase, GitContext, skippedNote, readCursor } from './config';
import { excludedSchema, leftOutCommits, toLeftOut } from './leftOut';
import { historySchema, withPositions } from './positions';
import { RepositoryCache } from './RepositoryCache';
import { withdrawnCommits } from './withdrawals';

// State of the last poll. Valid only for the same configuration.
const cursorSchema = z.object({
  watched: z.string(),
  commit: z.string().regex(/^[0-9a-f]{40,64}$/),
  /** Timestamp of the newest matching commit. */
  madeAt: z.string().optional(),
  /** See `withPositions`. */
  history: historySchema.optional(),
  /** Why no commit has matched so far. */
  message: z.string().optional(),
  excluded: excludedSchema.optional(),
});

/**
 * Discovers the commits added since the last poll, or only the newest on the
 * first poll. After a history rewrite, returns the commits after the merge
 * base, if there is one.
 */
export async function watchBranch(
  cache: RepositoryCache,
  access: Access,
  context: GitContext,
): Promise<Discovery> {
  const { paths, limit } = context.config;
  const { signal } = context;
  const call = { cwd: temporaryDirectory(), signal: listingSignal(signal) };
  const branch = context.config.branch
    ? checkBranch(context.config.branch)
    : await defaultBranch(access, call);
  const ref = `refs/heads/${branch}`;
  const watched = JSON.stringify([context.config.url, branch, paths]);
  const cursor = readCursor(cursorSchema, context.cursor, watched);

  const remote = (await listRemote(access, [ref], call)).get(ref);
  if (!remote) {
    throw new Error(
      await describeMissingBranch(access, { branch }, call.signal),
    );
  }
  if (remote === cursor?.commit) {
    const { message, excluded } = cursor;
    return { artifacts: [], cursor, message, excluded };
  }
  const detail = paths.length > 0 ? 'trees' : 'commits';
  return cache.fetch(
    access,
    { ref, detail, signal },
    async (directory, head) => {
      const local = { directory, signal };
      const since =
        cursor && (await commonAncestor(local, cursor.commit, head));
      const rewritten = cursor !== undefined && since !== cursor.commit;
      const range = { head, since, paths };
      let { commits, own } = await selectCommits(local, context, {
        ...range,
        limit: since || context.backfill ? limit : 1,
        notBefore: rewritten ? undefined : cursor?.madeAt,
      });
      const skipped =
        since && commits.length === limit
          ? (await countCommits(local, range)) - limit - own.length
          : 0;
      const excluded = groupLeftOut(
        since
          ? await leftOutCommits(local, range, { commits, own, limit })
          : own.map(toLeftOut),
        cursor?.excluded,
      );
      if (rewritten && commits.length === 0) {
        // The branch was reset, so an older commit is the newest again.
        ({ commits, own } = await selectCommits(local, context, {
          head,
          paths,
          limit: 1,
        }));
      }
      const message =
        commits.length > 0 || (cursor && !cursor.message && !rewritten)
          ? undefined
          : (skippedNotes('commit', own)[0] ??
            `No commit of ${branch} touches ${paths.join(', ')}.`);
      const madeAt = commits.at(-1)?.createdAt ?? cursor?.madeAt;
      const positioned = await withPositions(local, commits, {
        branch: `${context.config.url} ${branch}`,
        head,
        cursor: context.cursor,
      });
      return {
        artifacts: positioned.commits.map(commit => ({
          ...artifactBase(context.config),
          branch,
          ...commit,
        })),
        cursor: {
          watched,
          commit: head,
          history: positioned.history,
          ...(madeAt && { madeAt }),
          ...(message && { message }),
          ...(excluded.length > 0 && { excluded }),
        },
        message,
        ...(excluded.length > 0 && { excluded }),
        ...(await withdrawnCommits(local, context, {
          branch,
          head,
          previous: cursor?.commit,
          since,
        })),
        notes: [
          ...(rewritten ? [rewrittenNote(branch, cursor.commit)] : []),
          ...skippedNotes('commit', own),
          ...(skipped > 0 ? [skippedNote(limit, skipped, 'older commit')] : []),
        ],
      };
    },
  );
}

function rewrittenNote(branch: string, commit: string): string {
  const short = commit.slice(0, 8);
  return `The history of ${branch} was rewritten: it no longer contains commit ${short}.`;
}

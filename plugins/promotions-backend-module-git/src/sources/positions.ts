import { ArtifactOrder } from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';
import { gitOutput } from '../git/Git';
import { commonAncestor, LocalRepository } from './commits';

/** A first-parent history that has only grown since `scope` was its head. */
export const historySchema = z.object({
  branch: z.string(),
  scope: z.string(),
  head: z.string().regex(/^[0-9a-f]{40,64}$/),
  length: z.number(),
  /**
   * Number of history rewrites. It keeps scopes distinct if the branch is reset to the
   * commit at which an earlier scope began.
   */
  rewrites: z.number().default(0),
});

type History = z.infer<typeof historySchema>;

/** Read separately from the cursor, so that it survives a change of filters. */
const cursorSchema = z.object({ history: historySchema });

/**
 * Adds to each commit its position in the first-parent history of the branch.
 * Positions before and after a force push are not comparable, so it starts a
 * new scope.
 *
 * @param commits - first-parent ancestors of `head`, oldest first
 */
export async function withPositions<T extends { commit: string }>(
  local: LocalRepository,
  commits: T[],
  poll: { branch: string; head: string; cursor: unknown },
): Promise<{ commits: Array<T & { order: ArtifactOrder }>; history: History }> {
  const { branch, head } = poll;
  const before = cursorSchema.safeParse(poll.cursor).data?.history;
  const added =
    before?.branch === branch ? await countAdded(local, before, head) : null;
  const rewrites = before ? before.rewrites + 1 : 0;
  const history =
    before && added !== null
      ? { ...before, head, length: before.length + added }
      : {
          branch,
          scope: `${head.slice(0, 12)}${rewrites > 0 ? `-${rewrites}` : ''}`,
          rewrites,
          head,
          length: Number(await revList(local, '--count', head)),
        };
  const newestFirst =
    commits.length > 0
      ? (await revList(local, head, '--not', `${commits[0].commit}^@`)).split(
          '\n',
        )
      : [];
  return {
    history,
    commits: commits.map(commit => ({
      ...commit,
      order: {
        by: 'history',
        value: String(history.length - newestFirst.indexOf(commit.commit)),
        scope: history.scope,
      },
    })),
  };
}

/** Returns null if the earlier head is not a first-parent ancestor. */
async function countAdded(
  local: LocalRepository,
  before: History,
  head: string,
): Promise<number | null> {
  if ((await commonAncestor(local, before.head, head)) !== before.head) {
    return null;
  }
  const added = Number(
    await revList(local, '--count', head, `^${before.head}`),
  );
  const base = await revList(local, `--skip=${added}`, '--max-count=1', head);
  return base === before.head ? added : null;
}

function revList({ directory, signal }: LocalRepository, ...args: string[]) {
  return gitOutput(['rev-list', '--first-parent', ...args, '--'], {
    cwd: directory,
    signal,
  });
}

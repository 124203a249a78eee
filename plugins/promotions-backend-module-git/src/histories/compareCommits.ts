import {
  CommitComparison,
  ComparisonQuery,
} from '@promotions/backstage-plugin-promotions-node';
import { gitOutput } from '../git/Git';
import { COMMIT_FORMAT, readCommits } from '../sources/commits';

/** Compares two commits of a local repository. */
export async function compareCommits(
  directory: string,
  { from, to, limit, signal }: ComparisonQuery,
): Promise<CommitComparison> {
  const call = { cwd: directory, signal };
  const counts = await gitOutput(
    ['rev-list', '--left-right', '--count', `${from}...${to}`, '--'],
    call,
  );
  const [removed, added] = counts.split('\t').map(Number);
  const direction = directionOf(removed, added);
  const isBack = direction === 'back';
  const [newest, oldest] = isBack ? [from, to] : [to, from];
  const output = await gitOutput(
    [
      ...['log', '-z', '--topo-order', `--max-count=${limit}`],
      `${COMMIT_FORMAT}%n%P%n%B`,
      ...[newest, `^${oldest}`, '--'],
    ],
    call,
  );
  const commits = readCommits(output).map(
    ({ commit, subject, author, committedAt, rest }) => {
      const [parents] = rest.split('\n', 1);
      return {
        commit,
        parents: parents.split(' ').filter(Boolean),
        subject,
        message: rest.slice(parents.length + 1),
        author,
        at: committedAt,
      };
    },
  );
  return {
    direction,
    commits,
    more: (isBack ? removed : added) - commits.length,
    lost: direction === 'diverged' ? removed : 0,
  };
}

function directionOf(
  removed: number,
  added: number,
): CommitComparison['direction'] {
  if (removed === 0) {
    return 'forward';
  }
  return added === 0 ? 'back' : 'diverged';
}

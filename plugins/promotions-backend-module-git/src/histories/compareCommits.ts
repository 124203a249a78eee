import {
  CommitComparison,
  ComparisonQuery,
} from '@promotions/backstage-plugin-promotions-node';
import { gitOutput } from '../git/Git';
import { COMMIT_FORMAT, parseCommits } from '../sources/commits';
import { commitsInPaths } from './commitsInPaths';

/** Compares two commits of a local repository. */
export async function compareCommits(
  directory: string,
  { from, to, limit, paths = [], signal }: ComparisonQuery,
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
  const range = [newest, `^${oldest}`];
  const total = isBack ? removed : added;
  const inPaths = (revisions: string[]) =>
    paths.length > 0 ? commitsInPaths(revisions, paths, call) : undefined;
  const matching = await inPaths(range);
  const revisions = matching
    ? ['--no-walk=unsorted', ...[...matching.keys()].slice(0, limit)]
    : ['--topo-order', `--max-count=${limit}`, ...range];
  const output =
    matching?.size === 0
      ? ''
      : await gitOutput(
          ['log', '-z', `${COMMIT_FORMAT}%n%P%n%B`, ...revisions, '--'],
          call,
        );
  const commits = parseCommits(output).map(
    ({ commit, subject, author, committedAt, rest }) => {
      const [parents] = rest.split('\n', 1);
      return {
        commit,
        parents: matching?.get(commit) ?? parents.split(' ').filter(Boolean),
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
    more: (matching?.size ?? total) - commits.length,
    lost:
      direction === 'diverged'
        ? ((await inPaths([from, `^${to}`]))?.size ?? removed)
        : 0,
    ...(matching && { otherCommits: total - matching.size }),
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

import { StoredDesiredState } from '@promotions/backstage-plugin-promotions-common/engine';
import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/engine';
import { pathsOf, withValues } from '../../execution/desiredState/fieldValues';

/** Above this number of new commits, every stage on the branch is observed. */
const MAX_COMMITS = 1_000;
/** Number of commits that one poll compares with the head, at two processes each. */
const MAX_LOGS = 5;

/**
 * Finds the desired states of one branch that its new commits leave as they are.
 *
 * After a start or many promotions, each stage may have been read at another
 * commit. The smaller groups are then compared by their values, with one
 * process. Those in `sameValues` can have had a change that was reverted.
 *
 * @param groups - the states, grouped by the commit that they were last read at
 */
export async function unaffectedStates<State extends StoredDesiredState>(
  git: HistoryReader,
  head: string,
  groups: Array<{ after: string; states: State[] }>,
): Promise<{ untouched: State[]; sameValues: State[] }> {
  const sorted = [...groups].sort((a, b) => b.states.length - a.states.length);
  const untouched: State[] = [];
  const sameValues: State[] = [];
  for (const { after, states } of sorted.slice(0, MAX_LOGS)) {
    const changed = await changedPaths(git, after, head);
    untouched.push(
      ...states.filter(
        ({ fields }) => changed && !fields.some(it => changed.has(it.path)),
      ),
    );
  }
  const others = sorted.slice(MAX_LOGS).flatMap(({ states }) => states);
  const paths = pathsOf(others.flatMap(({ fields }) => fields));
  const [files] = await git.read([head], paths);
  for (const state of others) {
    // The observation reports a file that cannot be parsed.
    const read = await withValues(state.fields, files).catch(() => undefined);
    const isSame = read?.every(
      ({ value, image }, n) =>
        value === state.fields[n].value && image === state.fields[n].image,
    );
    if (isSame) {
      sameValues.push(state);
    }
  }
  return { untouched, sameValues };
}

/** Returns undefined if the history is too long, or does not have the commit. */
async function changedPaths(git: HistoryReader, after: string, head: string) {
  if (!(await git.contains(head, after))) {
    return undefined;
  }
  const log = await git.log({ after, to: head, limit: MAX_COMMITS });
  return log.length < MAX_COMMITS
    ? new Set(log.flatMap(({ paths }) => paths))
    : undefined;
}

import { StoredDesiredState } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  HistoryReader,
  LoggedCommit,
} from '@promotions/backstage-plugin-promotions-node/internal';
import {
  haveSameValues,
  pathsOf,
} from '../../execution/desiredState/fieldValues';

/** Numbers of commits to list, until the list reaches back far enough. */
const LOG_LIMITS = [20, 1_000];

/**
 * Finds the desired states of one branch that its new commits leave as they
 * are. One log serves all, at whichever commit each was last read. If that
 * commit is not in the log, the values at the head must also be the same.
 *
 * @param readAt - returns the commit that a state was last read at
 */
export async function unaffectedStates<State extends StoredDesiredState>(
  git: HistoryReader,
  head: string,
  states: State[],
  readAt: (state: State) => string,
): Promise<State[]> {
  const log = await logBackTo(git, head, new Set(states.map(readAt)));
  const positions = new Map(log.map(({ commit }, n) => [commit, n]));
  const lastChanges = new Map(
    log.flatMap(({ paths }, n) => paths.map(path => [path, n] as const)),
  );
  const untouched = states.filter(state => {
    const position = positions.get(readAt(state)) ?? -1;
    return state.fields.every(
      it => (lastChanges.get(it.path) ?? -1) <= position,
    );
  });
  const unaffected = untouched.filter(state => positions.has(readAt(state)));
  const older = untouched.filter(state => !positions.has(readAt(state)));
  const paths = pathsOf(older.flatMap(({ fields }) => fields));
  const [files] = await git.read([head], paths);
  for (const state of older) {
    // A file that cannot be parsed counts as changed, so that the observation reports the error.
    if (await haveSameValues(state.fields, files)) {
      unaffected.push(state);
    }
  }
  return unaffected;
}

/** Returns the newest commits, oldest first. */
async function logBackTo(
  git: HistoryReader,
  head: string,
  commits: Set<string>,
) {
  let log: LoggedCommit[] = [];
  for (const limit of LOG_LIMITS) {
    log = await git.log({ to: head, limit });
    const found = log.filter(({ commit }) => commits.has(commit));
    if (log.length < limit || found.length === commits.size) {
      break;
    }
  }
  return log;
}

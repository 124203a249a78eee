import {
  Artifact,
  artifactVersion,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  artifactsContext,
  evaluateExpression,
  formatList,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { withBuiltFrom } from './sourceCommits';
import { PollResult } from './pollSubscription';
import { identity, offeredLike } from '../../engine/tracking';

/** Maximum number of combinations evaluated for one new artifact. */
const MAX_PER_SEARCH = 2_000;
const MAX_PER_POLL = 20_000;
/** Combinations closer to the newest than this are tried before equal versions. */
const MAX_EXHAUSTIVE_DISTANCE = 3;

export interface Matches {
  /** Oldest first. */
  sets: Artifact[][];
  /** Why the newest artifacts do not become freight. */
  waiting?: string;
}

/**
 * Combines each new artifact with the newest artifacts of the other
 * subscriptions that meet the criteria with it. Those need not be their newest
 * overall, because one subscription can be ahead of another.
 */
export function* matchCriteria(
  criteria: string,
  results: PollResult[],
): Generator<void, Matches> {
  const newest = results.flatMap(result => result.newest ?? []);
  if (newest.length < results.length) {
    const missing = results.findIndex(result => !result.newest) + 1;
    return {
      sets: [],
      waiting: `Subscription ${missing} has no artifact yet, so ${criteria} cannot be checked.`,
    };
  }
  const offered = results.map(({ state }, index) => [
    newest[index],
    ...offeredLike(state.tracked, newest[index]).filter(
      artifact => identity(artifact) !== identity(newest[index]),
    ),
  ]);
  const searches = [
    ...(results.some(({ isFirst }) => isFirst) ? [offered] : []),
    ...results.flatMap(({ fresh, isFirst }, index) =>
      (isFirst ? [] : [...fresh].reverse()).map(artifact =>
        offered.map((list, at) => (at === index ? [artifact] : list)),
      ),
    ),
  ];
  const found = new Map<string, Artifact[]>();
  let remaining = MAX_PER_POLL;
  for (const lists of searches) {
    const stopAt = Math.max(0, remaining - MAX_PER_SEARCH);
    for (const set of combinations(lists)) {
      yield;
      remaining--;
      if (evaluate(criteria, set) === true) {
        found.set(set.map(identity).join(), set);
        break;
      }
      if (remaining <= stopAt) {
        break;
      }
    }
  }
  const age = (set: Artifact[]) =>
    set.reduce(
      (sum, artifact, index) =>
        sum + offered[index].findIndex(a => identity(a) === identity(artifact)),
      0,
    );
  return {
    sets: [...found.values()].sort((a, b) => age(b) - age(a)),
    waiting: explain(criteria, newest),
  };
}

/**
 * Yields the combinations of one artifact per list, newest first: by the sum of
 * their positions. Equal versions are tried early,
 * because with many subscriptions the search would end before reaching them.
 */
function* combinations(lists: Artifact[][]): Generator<Artifact[]> {
  yield lists.map(([newest]) => newest);
  const [shortest] = [...lists].sort((a, b) => a.length - b.length);
  const withVersion = (list: Artifact[], like: Artifact) =>
    list.find(item => artifactVersion(item) === artifactVersion(like));
  const total = lists.reduce((sum, list) => sum + list.length - 1, 0);
  for (let sum = 1; sum <= total; sum++) {
    if (sum === MAX_EXHAUSTIVE_DISTANCE) {
      yield* shortest.map(like =>
        lists.map(list => withVersion(list, like) ?? list[0]),
      );
    }
    yield* withPositionSum(lists, sum);
  }
}

function* withPositionSum(
  [list, ...rest]: Artifact[][],
  sum: number,
): Generator<Artifact[]> {
  if (!list) {
    yield [];
    return;
  }
  const capacity = rest.reduce((all, other) => all + other.length - 1, 0);
  const last = Math.min(sum, list.length - 1);
  for (let at = Math.max(0, sum - capacity); at <= last; at++) {
    for (const others of withPositionSum(rest, sum - at)) {
      yield [list[at], ...others];
    }
  }
}

export function meetsCriteria({ criteria }: Origin, set: Artifact[]): boolean {
  return criteria === undefined || evaluate(criteria, set) === true;
}

/** Returns the result, or the message of an error. */
function evaluate(criteria: string, set: Artifact[]): boolean | string {
  try {
    const result = evaluateExpression(criteria, {
      freight: artifactsContext([
        { origin: '', artifacts: withBuiltFrom(set) },
      ]),
    });
    return typeof result === 'boolean'
      ? result
      : 'The expression must return true or false.';
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

function explain(criteria: string, newest: Artifact[]): string | undefined {
  const result = evaluate(criteria, newest);
  const names = formatList(
    newest.map(artifact => `${artifact.name} ${artifactVersion(artifact)}`),
  );
  if (typeof result === 'string') {
    return `The criteria cannot be evaluated for ${names}. ${result}`;
  }
  return result
    ? undefined
    : `Waiting for artifacts that meet ${criteria}. The newest are ${names}.`;
}

import { listReportedChanges } from '../../execution/lifecycle';
import { Failure, findLatestRelease } from '../../execution/releases';
import { own } from '../../lib/own';
import { toMillis } from '../../lib/time/instant';
import { AppliedChange, ChangeDetails, MAX_APPLIED_CHANGES } from '../../model';
import { StageFacts } from '../stageFacts';

/** The cluster's clock can differ from ours, and counts whole seconds. */
export const CLOCK_SKEW_MS = 5_000;

/** An applied change, with what is known about it. */
export interface Arrival extends AppliedChange, ChangeDetails {
  /** Identifies it in a `ChangeReading`. */
  key: string;
  /**
   * `release`: it brought a version. `other`: it changed something else.
   * `none`: it changed nothing. `unknown`: neither the tool nor git says which.
   */
  effect: 'release' | 'other' | 'none' | 'unknown';
  /** Whether git or the database has yet to be read for it. */
  isUnread: boolean;
}

/** The changes that one health check or target reports, oldest first. */
export interface History {
  /** The type of the check. Absent for the reports of a target. */
  type?: string;
  target?: string;
  url?: string;
  arrivals: Arrival[];
  /** Whether changes since the latest release may have left the list. */
  isTruncated: boolean;
}

/**
 * Returns the histories of a stage. A target's reports are used only if no health check has
 * a history for it, because a check's history has more detail.
 */
export function listHistories(facts: StageFacts): History[] {
  const ofChecks = facts.conditions.flatMap(
    ({ type, target, url, diagnosis }) =>
      diagnosis?.changes
        ? { type, target, url, changes: diagnosis.changes }
        : [],
  );
  const ofTargets = facts.targets.flatMap(({ name: target, state }) =>
    state && !ofChecks.some(it => (it.target ?? target) === target)
      ? { target, url: state.url, changes: listReportedChanges(state) }
      : [],
  );
  const targetUrls = facts.targets.map(({ state }) => state?.url);
  // A check that links to none of the targets watches another Application. For
  // example, a sync of `redis-prod` is not the release that `shop-prod` received.
  const isOtherObject = ({ target, url }: Pick<History, 'target' | 'url'>) =>
    !target &&
    url !== undefined &&
    targetUrls.length > 0 &&
    targetUrls.every(it => it !== undefined && it !== url) &&
    ofChecks.some(it => targetUrls.includes(it.url));
  return [...ofChecks, ...ofTargets].map(({ changes, ...place }) => {
    const arrivals = changes.map(it => toArrival(facts, it, place.target));
    return {
      ...place,
      ...(isOtherObject(place)
        ? { arrivals, isTruncated: false }
        : findRelease(facts, arrivals)),
    };
  });
}

/** Whether the stage writes to a branch that Promotions may read. */
export function usesGit({ desired }: StageFacts): boolean {
  return desired.some(({ fields = [] }) => fields.length > 0);
}

/**
 * Lists the changes that reached the failing targets between a release and the
 * failure, and that may have changed resources. It looks back from the time at
 * which each check stopped passing, because that can be before the latest release
 * arrived. The change that is closest to the first sign of trouble comes first.
 */
export function listChangesBefore(facts: StageFacts, failure: Failure) {
  const { checks, release } = failure;
  const landedAt = release.landing?.at;
  const isAffected = ({ target }: History) =>
    checks.length === 0 ||
    checks.some(it => !it.target || !target || it.target === target);
  const histories = listHistories(facts).filter(isAffected);
  const times = checks.flatMap(it => [it.since, it.unhealthySince ?? it.since]);
  const arrivals = [...times, failure.since].sort().flatMap(until =>
    histories.flatMap(history => {
      // If the check that failed also supplied this history, use the recorded times:
      // a controller records a change before it reports the resulting failure.
      const isOwnFailure = checks.some(
        ({ type, unhealthySince }) =>
          type === history.type &&
          unhealthySince !== undefined &&
          isInOrder(unhealthySince, until),
      );
      const before = history.arrivals.filter(it =>
        isInOrder(isOwnFailure ? it.at : findEarliestTime(it), until),
      );
      return before
        .slice(before.findLastIndex(isRelease) + 1)
        .filter(it => !isInOrder(landedAt, until) || isInOrder(landedAt, it.at))
        .filter(({ effect }) => effect !== 'none')
        .reverse();
    }),
  );
  return { arrivals, isTruncated: histories.some(it => it.isTruncated) };
}

/** Whether the first time may be before the second. An unknown time may be any. */
function isInOrder(first: string | undefined, second: string | undefined) {
  return (
    !first || !second || toMillis(first) <= toMillis(second) + CLOCK_SKEW_MS
  );
}

/**
 * Returns the earliest time at which a change may have been applied, using its commit
 * times. Flux records a change only when its health check ends, which can be minutes later.
 */
function findEarliestTime({ at, commits = [] }: Arrival): string | undefined {
  return [at ?? [], commits.map(it => it.committedAt)].flat().sort()[0];
}

function toArrival(
  facts: StageFacts,
  change: AppliedChange,
  target: string | undefined,
): Arrival {
  const { at, from, to, promotionId } = change;
  const key = JSON.stringify([target, at, from, to]);
  const details = own(facts.changeReading?.details ?? {}, key);
  const isUnread = !details && (usesGit(facts) || promotionId !== undefined);
  const known = { ...change, ...details };
  return { ...known, key, isUnread, effect: findEffect(facts, known) };
}

/** Marks the changes that brought the latest release, where the tool does not say. */
function findRelease(facts: StageFacts, arrivals: Arrival[]) {
  const { landing, run } = findLatestRelease(facts) ?? {};
  if (!landing) {
    return { arrivals, isTruncated: false };
  }
  const recent = arrivals.filter(it => isInOrder(landing.at, it.at));
  const isFull = recent.length >= MAX_APPLIED_CHANGES;
  // A stage without targets counts as deployed before its controller has synced,
  // so the run's times do not show when the release arrived.
  const deployedAt =
    facts.targets.length > 0
      ? (run?.verifyingSince ?? run?.finishedAt)
      : undefined;
  const [first] = recent;
  if (first && !isFull && !recent.some(isRelease)) {
    // If the commit of another tool's release is unknown, take the sync that first
    // showed its version as the release.
    const isUntraced = facts.current.some(
      ({ external, freight }) =>
        external && !external.commit && freight === run?.freight,
    );
    if (isUntraced && first.at && isInOrder(first.at, landing.at)) {
      first.effect = 'release';
    }
    adopt(first, deployedAt);
  }
  // A release can take several upgrades, such as one of the chart and one of its values.
  recent.forEach((it, n) => {
    const repeats = it.to.every(revision => it.from.includes(revision));
    if (isRelease(recent[n - 1]) && repeats && !it.by && !it.isUnread) {
      adopt(it, run?.verifyingSince ?? run?.finishedAt);
    }
  });
  const isTruncated =
    !recent.some(isRelease) &&
    first !== undefined &&
    first === arrivals[0] &&
    (isFull || !first.sameVersion);
  return { arrivals, isTruncated };
}

function isRelease(arrival: Arrival | undefined): boolean {
  return arrival?.effect === 'release';
}

/**
 * Counts a change as part of the release, if it came while that was being
 * deployed, and neither git nor the target says that it was something else.
 */
function adopt(arrival: Arrival, deployedAt: string | undefined) {
  const { at, sameVersion, writer, commits = [] } = arrival;
  if (
    isInOrder(at, deployedAt) &&
    !sameVersion &&
    !writer &&
    commits.length === 0
  ) {
    arrival.effect = 'release';
  }
}

/** Whether another tool has released a current version with this commit. */
export function isReleaseCommit({ current }: StageFacts, commit?: string) {
  return (
    commit !== undefined &&
    current.some(({ external }) => external?.commit?.commit === commit)
  );
}

/**
 * Classifies a change. Whether it changed resources is taken from the deployment tool if it
 * reports that, and otherwise from whether the change has commits.
 */
function findEffect(
  facts: StageFacts,
  change: AppliedChange & ChangeDetails,
): Arrival['effect'] {
  const { sameVersion, promotionId, changedResources, writer, commits } =
    change;
  if (
    sameVersion === false ||
    facts.promotions.some(({ id }) => id === promotionId) ||
    writer?.isOwn ||
    commits?.some(it => it.writer?.isOwn || isReleaseCommit(facts, it.commit))
  ) {
    return 'release';
  }
  const hasChanged = changedResources ?? (commits && commits.length > 0);
  if (hasChanged === undefined) {
    return 'unknown';
  }
  return hasChanged ? 'other' : 'none';
}

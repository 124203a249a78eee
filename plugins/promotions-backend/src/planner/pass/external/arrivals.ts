import {
  toInstant,
  toMillis,
  ENGINE_ACTOR,
  PipelineSnapshot,
  snapshotIndex,
  displayVersion,
  mainOrigins,
  versionIn,
  desiredStateViews,
  findInGit,
  hasUnknownVersion,
  targetStatesOf,
  assessMove,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  FreightWithStatus,
  Stage,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import { appendTimeline } from '../state/appended';
import { endStays, moveFreight } from '../state/stays';
import { withExternalDeparture } from '../unrecoveredFailures';
import {
  ExternalRelease,
  findReleaseCommit,
  withReleaseRecords,
} from './releaseCommits';
import { listUnmet } from './unmet';

interface Place {
  stage: Stage;
  origin: string;
}

/** A version that a target was given, whether or not it has become ready. */
interface GivenVersion {
  freight: FreightWithStatus;
  target: string;
  receivedAt: string;
  /** Whether the target already had it when Promotions began to watch. */
  isFirst?: boolean;
}

/**
 * Makes the newest version that any target was given the stage's version. A
 * rollout therefore begins with its first target, and a rollback counts once the
 * last target has left the newer version.
 */
export function withArrival<S extends PipelineSnapshot>(
  snapshot: S,
  place: Place,
  now: Date,
): S {
  const { stage, origin } = place;
  const entry = snapshot.current.find(
    it => it.stage === stage.name && it.origin === origin,
  );
  const states = targetStatesOf(stage, snapshot.targets);
  // If the stage has just been made external, its last promotion may not have arrived yet.
  const isAwaited =
    snapshotIndex(snapshot)
      .promotions(stage.name)
      .some(({ phase }) => phase === 'Running') ||
    (entry?.promotionId !== undefined &&
      states.every(({ receivedAt }) => receivedAt <= entry.since));
  const given = listGivenVersions(snapshot, place);
  const [newest] = given;
  if (isAwaited || (newest && newest.freight.id === entry?.freight)) {
    return snapshot;
  }
  const last = findLastVersion(snapshot, place);
  const [unknownAt] = states
    .filter(hasUnknownVersion)
    .map(({ receivedAt }) => receivedAt)
    .sort();
  // The unknown version may be the newest, and the other targets may only lag behind.
  const mayLag =
    unknownAt && last && newest && compareFreight(newest.freight, last) >= 0;
  if (newest && !mayLag) {
    // The target that had the stage's version was removed, and the others have not changed.
    const isRemainder =
      snapshot.targets.some(
        it =>
          it.stage === stage.name &&
          entry &&
          it.freight === entry.freight &&
          !states.includes(it),
      ) && newest.receivedAt <= entry!.since;
    return isRemainder
      ? withRelease(
          snapshot,
          stage,
          { ...newest, receivedAt: now.toISOString() },
          { now },
        )
      : withRelease(snapshot, stage, newest, { last, now });
  }
  // With several origins, nothing says which of them the unknown version replaces.
  const hasLeft =
    entry &&
    unknownAt &&
    mainOrigins(stage.freight).length === 1 &&
    !given.some(({ freight }) => freight.id === entry.freight);
  return hasLeft
    ? endStays(snapshot, [{ stage: stage.name, origin, at: unknownAt }])
    : snapshot;
}

/** Returns the stage's version of the origin, or the one that an unknown version has replaced. */
function findLastVersion(snapshot: PipelineSnapshot, { stage, origin }: Place) {
  const index = snapshotIndex(snapshot);
  return (
    index.currentFreight(stage.name, origin) ??
    snapshot.runs
      .filter(it => it.stage === stage.name)
      .sort((a, b) => b.startedAt.localeCompare(a.startedAt))
      .map(it => index.freight(it.freight))
      .find(it => it?.origin === origin)
  );
}

/** Lists the version of an origin for each target, newest first. */
function listGivenVersions(
  snapshot: PipelineSnapshot,
  { stage, origin }: Place,
): GivenVersion[] {
  const index = snapshotIndex(snapshot);
  const desired = desiredStateViews(snapshot, stage);
  return targetStatesOf(stage, snapshot.targets)
    .filter(state => !hasUnknownVersion(state))
    .flatMap(({ target, ...state }) => {
      const { freight: id = '', ...report } =
        state.reports?.find(it => it.origin === origin) ?? state;
      const freight = index.freight(id);
      // After Helm has restored a release, it keeps trying the one that git has.
      const isRemediation =
        report.phase === 'Succeeded' &&
        report.diagnosis?.restored &&
        findInGit(desired, target)?.freight.includes(id) === false;
      return freight?.origin === origin && !isRemediation
        ? {
            freight,
            target,
            receivedAt: report.receivedAt,
            isFirst: state.firstSighting,
          }
        : [];
    })
    .sort(
      (a, b) =>
        compareFreight(a.freight, b.freight) ||
        b.receivedAt.localeCompare(a.receivedAt),
    );
}

function withRelease<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  { freight, target, receivedAt, isFirst }: GivenVersion,
  { last, now }: { last?: FreightWithStatus; now: Date },
): S {
  const since = findStartOfStay(snapshot, stage, freight, receivedAt);
  const external = assessRelease(snapshot, stage, freight, {
    // The targets of a new pipeline report in any order.
    last: isFirst ? undefined : last,
    since,
    now,
  });
  const { rolledBack, unmet = [] } = external;
  const { id, origin } = freight;
  const entered = { stage: stage.name, origin, freight: id, since, external };
  const version = displayVersion(freight);
  const replaced = snapshotIndex(snapshot).currentFreight(stage.name, origin);
  const departed = replaced
    ? withExternalDeparture(snapshot, stage, {
        freight: replaced.id,
        at: since,
      })
    : snapshot;
  const marked = withReleaseRecords(departed, stage, entered, target);
  // A missing approval is recorded, but does not make the release restricted,
  // because every external release would lack it.
  const isRestricted = unmet.some(({ kind }) => kind !== 'approval');
  return appendTimeline(moveFreight(marked, { entered: [entered] }), {
    at: now.toISOString(),
    kind: 'stage.released',
    actor: ENGINE_ACTOR,
    stage: stage.name,
    freight: id,
    message: describeExternalRelease(
      { stage: stage.name, external },
      version,
      rolledBack && versionIn(snapshot, rolledBack),
    ),
    data: { ...external, since, ...(isRestricted && { restricted: true }) },
  });
}

/**
 * A release is identified by its freight and the start of its stay, which must
 * therefore follow the earlier ones in this stage, and differ from those in others.
 */
function findStartOfStay(
  { runs }: PipelineSnapshot,
  stage: Stage,
  { status }: FreightWithStatus,
  receivedAt: string,
): string {
  const taken = Object.values(status.currentlyIn).map(it => toMillis(it.since));
  let start = Math.max(
    toMillis(receivedAt),
    ...runs
      .filter(it => it.stage === stage.name)
      .map(({ startedAt }) => toMillis(startedAt) + 1),
  );
  while (taken.includes(start)) {
    start += 1;
  }
  return toInstant(start);
}

function assessRelease(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  { last, since, now }: { last?: FreightWithStatus; since: string; now: Date },
): ExternalRelease {
  const commit = findReleaseCommit(snapshot, stage, freight, since);
  if (!last && !commit) {
    return { firstSighting: true };
  }
  const isReturn =
    last &&
    assessMove(snapshot, stage, last, { freight: [freight.id] }) === 'back';
  const unmet = listUnmet(snapshot, stage, freight, now);
  return {
    ...(isReturn && { rolledBack: last.id }),
    ...(commit && { commit }),
    ...(unmet.length > 0 && { unmet }),
  };
}

/**
 * Describes a release for the timeline and the change log.
 *
 * @param rolledBack - the name of the version that it has rolled back, if any
 */
export function describeExternalRelease(
  { stage, external }: { stage: string; external: ExternalRelease },
  version: string,
  rolledBack?: string,
): string {
  const { firstSighting, commit, unmet = [] } = external;
  if (firstSighting) {
    return `${stage} runs ${version}.`;
  }
  const source = commit
    ? `, with commit ${commit.commit.slice(0, 8)} by ${commit.author}`
    : '';
  const release = rolledBack
    ? `${stage} was rolled back from ${rolledBack} to ${version}`
    : `${version} was released to ${stage}`;
  return [`${release}${source}.`, ...unmet.map(it => it.message)].join(' ');
}

import {
  hasUnknownVersion,
  targetStatesOf,
} from '../../execution/lifecycle/targetReports';
import { own } from '../../lib/own';
import { toInstant, toMillis } from '../../lib/time/instant';
import {
  CurrentFreight,
  ENGINE_ACTOR,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { snapshotIndex } from '../../rules/lookup/SnapshotIndex';
import { withMark } from '../../rules/rollbackMarks';
import {
  compareFreight,
  displayVersion,
  mainOrigins,
  versionIn,
} from '../../versions';
import { appendTimeline } from '../state/appended';
import { endStays, moveFreight } from '../state/stays';
import { ExternalRelease, findReleaseCommit } from './releaseCommits';
import { listUnmet } from './unmet';

interface Place {
  stage: Stage;
  origin: string;
}

/** A version that a target was given, whether or not it has become ready. */
interface Sighting {
  freight: FreightWithStatus;
  target: string;
  receivedAt: string;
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
  // When a stage is handed back, its last promotion may not have arrived yet.
  const isAwaited =
    snapshotIndex(snapshot)
      .promotions(stage.name)
      .some(({ phase }) => phase === 'Running') ||
    (entry?.promotionId !== undefined &&
      states.every(({ receivedAt }) => receivedAt <= entry.since));
  const sightings = listSightings(snapshot, place);
  const [newest] = sightings;
  if (isAwaited || (newest && newest.freight.id === entry?.freight)) {
    return snapshot;
  }
  const unknownAt = states
    .filter(hasUnknownVersion)
    .map(({ receivedAt }) => receivedAt)
    .sort()
    .at(-1);
  if (newest && newest.receivedAt >= (unknownAt ?? '')) {
    return withRelease(snapshot, stage, newest, { replaces: entry, now });
  }
  // With several origins, nothing says which of them the unknown version replaces.
  const hasLeft =
    entry &&
    unknownAt &&
    mainOrigins(stage.freight).length === 1 &&
    !sightings.some(({ freight }) => freight.id === entry.freight);
  return hasLeft
    ? endStays(snapshot, [{ stage: stage.name, origin, at: unknownAt }])
    : snapshot;
}

/** Lists the version of an origin for each target, newest first. */
function listSightings(
  snapshot: PipelineSnapshot,
  { stage, origin }: Place,
): Sighting[] {
  const index = snapshotIndex(snapshot);
  return targetStatesOf(stage, snapshot.targets)
    .filter(state => !hasUnknownVersion(state))
    .flatMap(state => {
      const { freight: id = '', receivedAt } =
        state.reports?.find(it => it.origin === origin) ?? state;
      const freight = index.freight(id);
      return freight?.origin === origin
        ? { freight, target: state.target, receivedAt }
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
  sighting: Sighting,
  { replaces, now }: { replaces?: CurrentFreight; now: Date },
): S {
  const { freight, target, receivedAt } = sighting;
  const external = assessRelease(snapshot, stage, freight, { replaces, now });
  const { rolledBack, commit, unmet = [] } = external;
  // A run is identified by the start of its stay, which must follow all earlier ones.
  const since = toInstant(
    Math.max(
      toMillis(receivedAt),
      ...snapshot.runs
        .filter(it => it.stage === stage.name)
        .map(({ startedAt }) => toMillis(startedAt) + 1),
    ),
  );
  const { id, origin } = freight;
  const entered = { stage: stage.name, origin, freight: id, since, external };
  const version = displayVersion(freight);
  const marked = withMark(
    snapshot,
    rolledBack ? [rolledBack] : [],
    stage.name,
    {
      kind: commit ? 'git' : 'cluster',
      at: since,
      by: commit?.author ?? `target:${target}`,
      promotionId: '',
      reason: commit
        ? `Commit ${commit.commit.slice(0, 8)} changed it to ${version}.`
        : `Target ${target} was changed to ${version}.`,
    },
  );
  // A missing approval is only recorded, because every release would lack it.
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

function assessRelease(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  { replaces, now }: { replaces?: CurrentFreight; now: Date },
): ExternalRelease {
  const index = snapshotIndex(snapshot);
  const commit = findReleaseCommit(snapshot, stage, freight);
  const hasRunOrigin = snapshot.runs.some(
    it =>
      it.stage === stage.name &&
      index.freight(it.freight)?.origin === freight.origin,
  );
  if (!replaces && !hasRunOrigin && !commit) {
    return { firstSighting: true };
  }
  const left = replaces && index.freight(replaces.freight);
  const isReturn =
    left &&
    compareFreight(left, freight) < 0 &&
    hasRun(snapshot, stage, freight);
  const unmet = listUnmet(snapshot, stage, freight, now);
  return {
    ...(isReturn && { rolledBack: left.id }),
    ...(commit && { commit }),
    ...(unmet.length > 0 && { unmet }),
  };
}

function hasRun(
  { earlierStays = [] }: PipelineSnapshot,
  { name }: Stage,
  { id, status }: FreightWithStatus,
): boolean {
  return (
    own(status.verifiedIn, name) !== undefined ||
    own(status.baselineOf ?? {}, name) !== undefined ||
    earlierStays.some(it => it.stage === name && it.freight === id)
  );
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

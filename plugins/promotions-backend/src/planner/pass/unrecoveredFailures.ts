/* Maintains `leftWith`: the failures of a verified version that it was not seen to recover from. */
import {
  hasPassed,
  findAtLanding,
  findLatestRelease,
  isApplyFailure,
  listFailures,
  listHealthFailures,
  readStageRecords,
  StageRecords,
  isPassing,
  own,
  toMillis,
  HealthFailure,
  PipelineSnapshot,
  snapshotIndex,
  findUnhealthyStages,
  wantsPodsOf,
  hasFailingPods,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Stage } from '@promotions/backstage-plugin-promotions-common';

/** Records what was failing when another tool, or a commit by hand, replaced a version. */
export function withExternalDeparture<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  { freight, at }: { freight: string; at: string },
): S {
  const records = readStageRecords(snapshot, stage);
  const present = listFailingAtDeparture(records, at);
  return withFailures(snapshot, stage, [freight], stored => {
    const earlier = selectEarlier(
      present.length > 0 ? present : (stored ?? []),
      at,
    );
    return earlier.length || stored?.length ? earlier : stored;
  });
}

/**
 * Selects the failures that began before a release landed. A probe can see the new release
 * before its landing is recorded, so later failures may belong to it and not to the version
 * that it replaced.
 */
export function selectEarlier(failures: HealthFailure[], landedAt: string) {
  return failures.filter(({ since }) => toMillis(since) < toMillis(landedAt));
}

/**
 * Lists the failures that count against a version when it is replaced. A check that is only
 * slow or silent must have lasted for the grace period, unless pods are failing.
 */
export function listFailingAtDeparture(records: StageRecords, at: string) {
  const delay = hasFailingPods(records) ? 0 : (records.gracePeriod ?? 0);
  return listFailing(records, at, delay);
}

/** Updates the failures in the verifications that the freight has in the stage. */
export function withFailures<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  ids: string[],
  update: (stored?: HealthFailure[]) => HealthFailure[] | undefined,
): S {
  const freight = snapshot.freight.map(item => {
    const verified =
      ids.includes(item.id) && own(item.status.verifiedIn, stage.name);
    const leftWith = verified ? update(verified.leftWith) : undefined;
    if (!verified || leftWith === verified.leftWith) {
      return item;
    }
    const updated = { [stage.name]: { ...verified, leftWith } };
    const verifiedIn = { ...item.status.verifiedIn, ...updated };
    return { ...item, status: { ...item.status, verifiedIn } };
  });
  return freight.some((item, n) => item !== snapshot.freight[n])
    ? { ...snapshot, freight }
    : snapshot;
}

/**
 * Records in its verification that a stage's version fails, until the check that failed
 * passes with pods of that version. An unreachable probe, a pause between two crashes and
 * scaling to zero are not a recovery.
 */
export function trackUnrecovered<S extends PipelineSnapshot>(snapshot: S): S {
  const index = snapshotIndex(snapshot);
  return snapshot.current.reduce((next, { stage: name, freight: id }) => {
    const [stage, freight] = [index.stage(name), index.freight(id)];
    const verified = freight && own(freight.status.verifiedIn, name);
    if (!stage || !freight || !verified) {
      return next;
    }
    const records = readStageRecords(snapshot, stage);
    if (verified.leftWith?.length) {
      // After a new promotion of the version, the checks describe its predecessor until it is deployed.
      const hasRecovered =
        records.runs.every(it => it.freight !== id || hasPassed(it.deploy)) &&
        verified.leftWith.every(it => isPassing(records, it)) &&
        wantsPodsOf(index, name, id);
      return hasRecovered ? withFailures(next, stage, [id], () => []) : next;
    }
    const failures = listHealthFailures(records).map(toStored);
    return failures.length > 0 &&
      findUnhealthyStages(index, freight).includes(name)
      ? withFailures(next, stage, [id], () => failures)
      : next;
  }, snapshot);
}

/**
 * Lists the failures at a time.
 *
 * @param minDuration - applies to the checks that are only slow or silent
 */
export function listFailing(
  records: StageRecords,
  at: string,
  minDuration: number,
): HealthFailure[] {
  const { run, landing } = findLatestRelease(records) ?? {};
  const lasting = listHealthFailures(records).filter(failure => {
    // For a release whose pods never became ready, the grace period is enough.
    const delay =
      run?.deploy === 'Progressing' && !findAtLanding(landing, failure)
        ? (records.gracePeriod ?? 0)
        : minDuration;
    const from = toMillis(failure.since) + (failure.unhealthySince ? 0 : delay);
    return from <= toMillis(at);
  });
  const unapplied = listFailures(records).filter(isApplyFailure);
  return [...lasting, ...unapplied.flatMap(it => it.checks)].map(toStored);
}

function toStored({
  type,
  target,
  resource,
  message,
  since,
}: HealthFailure): HealthFailure {
  return { type, target, resource, message, since };
}

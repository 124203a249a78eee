/* Maintains `leftWith`: the failures of a verified version that it was not seen to recover from. */
import {
  findAtLanding,
  findLatestRelease,
  isApplyFailure,
  listFailures,
  listHealthFailures,
  readStageRecords,
  StageRecords,
} from '../execution/releases';
import { own } from '../lib/own';
import { toMillis } from '../lib/time/instant';
import { HealthFailure, PipelineSnapshot, Stage } from '../model';
import { snapshotIndex } from '../rules/lookup/SnapshotIndex';
import {
  findUnhealthyStages,
  wantsPodsOf,
} from '../rules/objections/upstreamHealth';
import { hasFailingPods } from '../serving';

/** Records what was failing when another tool, or a commit by hand, replaced a version. */
export function withExternalDeparture<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  { freight, at }: { freight: string; at: string },
): S {
  const records = readStageRecords(snapshot, stage);
  // The conditions already describe the new release, so only earlier failures count.
  const leftWith = listFailingAtDeparture(records, at).filter(
    ({ since }) => toMillis(since) < toMillis(at),
  );
  return leftWith.length > 0
    ? withLeftWith(snapshot, stage, [freight], leftWith)
    : snapshot;
}

/** Pods that crash need no grace period to count against the version that is replaced. */
export function listFailingAtDeparture(records: StageRecords, at: string) {
  const delay = hasFailingPods(records) ? 0 : (records.gracePeriod ?? 0);
  return listFailing(records, at, delay);
}

export function withLeftWith<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  leaving: string[],
  leftWith: HealthFailure[],
): S {
  const freight = snapshot.freight.map(item => {
    const verified = own(item.status.verifiedIn, stage.name);
    if (!verified || !leaving.includes(item.id)) {
      return item;
    }
    const left = { [stage.name]: { ...verified, leftWith } };
    const verifiedIn = { ...item.status.verifiedIn, ...left };
    return { ...item, status: { ...item.status, verifiedIn } };
  });
  return { ...snapshot, freight };
}

/**
 * Records in its verification that a stage's version fails, until the stage is seen
 * healthy with pods of it. A probe that fails, a pause between two crashes and scaling
 * to zero all hide the failure, but repair nothing.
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
    const failures = listHealthFailures(records);
    if (verified.leftWith?.length) {
      const hasRecovered =
        failures.length === 0 &&
        records.health.every(it => it.status === 'True') &&
        wantsPodsOf(index, name, id);
      return hasRecovered ? withLeftWith(next, stage, [id], []) : next;
    }
    return failures.length > 0 &&
      findUnhealthyStages(index, freight).includes(name)
      ? withLeftWith(next, stage, [id], failures.map(toStored))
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

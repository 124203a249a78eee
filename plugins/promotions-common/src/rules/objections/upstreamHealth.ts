import {
  APPLIED,
  findLatestRelease,
  listHealthFailures,
  readStageRecords,
  StageRecords,
} from '../../execution/releases';
import { compareInstants } from '../../lib/time/instant';
import { FreightWithStatus, HealthFailure, Stage } from '../../model';
import { requestFor } from '../../versions';
import { upstreamsOf } from '../availability/upstreams';
import { isReplacedOutside } from '../desired/outsideChanges';
import { SnapshotIndex } from '../lookup/SnapshotIndex';
import { hasFailingPods, readServing, readVersionFacts } from '../../serving';

/** Returns the names of the stages from which a stage takes the freight. */
export function listUpstreams(
  stage: Stage | undefined,
  freight: FreightWithStatus,
): string[] {
  const request = stage && requestFor(stage, freight);
  return request ? [...upstreamsOf(request).stages] : [];
}

/** Like {@link listUpstreams}, but includes the upstreams of upstreams. */
export function listAllUpstreams(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): string[] {
  const earlier = new Set(listUpstreams(stage, freight));
  // A set also visits the entries that are added during the loop.
  for (const name of earlier) {
    listUpstreams(index.stage(name), freight).forEach(it => earlier.add(it));
  }
  return [...earlier];
}

const unhealthyFreight = new WeakMap<SnapshotIndex, Map<string, string[]>>();

/** Returns the stages that have verified the freight, still run it, and are unhealthy. */
export function findUnhealthyStages(
  index: SnapshotIndex,
  { id, status }: FreightWithStatus,
): string[] {
  const byStage = unhealthyFreight.get(index) ?? new Map<string, string[]>();
  unhealthyFreight.set(index, byStage);
  return Object.keys(status.currentlyIn).filter(name => {
    if (!byStage.has(name)) {
      byStage.set(name, listUnhealthyCurrentFreight(index, name));
    }
    return (
      byStage.get(name)!.includes(id) && Object.hasOwn(status.verifiedIn, name)
    );
  });
}

/**
 * Returns the stages before this one in which the freight has failed, and has not been seen
 * to recover. A stage's own findings describe the version that it already runs.
 */
export function findUnhealthyUpstreams(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): string[] {
  return Object.hasOwn(freight.status.currentlyIn, stage.name)
    ? []
    : findUnrecoveredStages(index, freight).filter(name =>
        listAllUpstreams(index, stage, freight).includes(name),
      );
}

/**
 * Returns the stages in which the freight is unhealthy, or has failed and not recovered.
 * For example, it crashed in dev, which was then scaled to zero or got the next version.
 * Dev can then no longer recover, so a later verification in any stage clears that failure.
 */
export function findUnrecoveredStages(
  index: SnapshotIndex,
  freight: FreightWithStatus,
): string[] {
  const verifications = Object.entries(freight.status.verifiedIn);
  const isLatestResult = ({ since }: HealthFailure) =>
    verifications.every(([, it]) => compareInstants(it.verifiedAt, since) <= 0);
  const unrecovered = verifications
    .filter(([name, { leftWith = [] }]) =>
      leftWith.some(
        it =>
          it.type !== APPLIED &&
          (isLatestResult(it) || wantsPodsOf(index, name, freight.id)),
      ),
    )
    .map(([name]) => name);
  return [...new Set([...findUnhealthyStages(index, freight), ...unrecovered])];
}

/** Whether a stage still has the freight, and is not scaled to zero. */
export function wantsPodsOf(
  index: SnapshotIndex,
  name: string,
  id: string,
): boolean {
  return (
    listUnreplaced(index, name).includes(id) &&
    !isScaledToZero(readStageRecords(index.snapshot, index.stage(name)!))
  );
}

export function isScaledToZero(records: StageRecords): boolean {
  const { facts } = readServing(records);
  return facts.length > 0 && facts.every(it => it.isIdle);
}

/**
 * Lists the current freight that no other version has replaced in git. Freight stays
 * current until the promotion of the next version has ended, which can take minutes.
 */
export function listUnreplaced(index: SnapshotIndex, name: string): string[] {
  const stage = index.stage(name);
  const records = stage && readStageRecords(index.snapshot, stage);
  return (records?.current ?? [])
    .filter(
      entry =>
        findLatestRelease(records!, entry.origin)?.subject.freight.includes(
          entry.freight,
        ) && !isReplacedOutside(index.snapshot, entry),
    )
    .map(entry => entry.freight);
}

/**
 * Lists the current freight of a failing stage. Omits freight that another version has replaced
 * in git, because the failure may be that version's.
 */
function listUnhealthyCurrentFreight(
  index: SnapshotIndex,
  name: string,
): string[] {
  const stage = index.stage(name);
  const records = stage && readStageRecords(index.snapshot, stage);
  const failures = records ? listHealthFailures(records) : [];
  // Check the pods too: Argo CD never reports a workload as Degraded if its pods begin to crash
  // after the rollout has finished.
  const isFailing = () =>
    failures.some(it => it.unhealthySince) ||
    hasFailingPods(readVersionFacts(index.snapshot, stage!));
  return failures.length > 0 && isFailing() ? listUnreplaced(index, name) : [];
}

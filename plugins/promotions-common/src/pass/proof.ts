import { hasPassed, MIN_READY_MS, PodEvidence } from '../execution/lifecycle';
import { toInstant, toMillis } from '../lib/time/instant';
import {
  CompleteSnapshot,
  FreightWithStatus,
  isControlFlow,
  PipelineSnapshot,
  Stage,
  StageRun,
} from '../model';
import { readServing, readVersionFacts, StageServing } from '../serving';
import { isUnproven } from '../rules/objections/unproven';
import { markProven } from './state';

/** Clears `unproven` on each version that has run by now. */
export function trackProof<S extends CompleteSnapshot>(
  snapshot: S,
  now: Date,
): S {
  return listUnproven(snapshot)
    .filter(freight => findProofTime(snapshot, freight) <= now.getTime())
    .reduce((next, { id }) => markProven(next, id), snapshot);
}

/** Records that the pods of a version fail after it was verified without them, until it has run. */
export function trackFirstRun(
  { freight }: PipelineSnapshot,
  run: StageRun,
  pods: PodEvidence,
): StageRun {
  if (!hasPassed(run.deploy)) {
    return run;
  }
  const { recovery, ...rest } = run;
  const hasCrashed = recovery || pods.isCrashing || pods.failure;
  return hasCrashed &&
    freight.some(it => it.id === run.freight && isUnproven(it))
    ? { ...rest, recovery: {} }
    : rest;
}

/** Returns the times at which a version will count as having run, if nothing changes. */
export function listProofTimes(snapshot: CompleteSnapshot): string[] {
  return listUnproven(snapshot)
    .map(freight => findProofTime(snapshot, freight))
    .filter(Number.isFinite)
    .map(toInstant);
}

function listUnproven({ freight }: CompleteSnapshot) {
  return freight.filter(isUnproven);
}

/** @returns epoch milliseconds: 0 if it has run, and Infinity if nothing says so */
function findProofTime(
  snapshot: CompleteSnapshot,
  { id, status }: FreightWithStatus,
): number {
  const stages = snapshot.pipeline.stages.filter(it => !isControlFlow(it));
  // A stage without targets or health checks verifies whatever its steps have written.
  const isVerifiedAwake = ({ name, targets, healthy }: Stage) =>
    targets.length + healthy.length > 0 &&
    Object.hasOwn(status.verifiedIn, name) &&
    !status.verifiedIn[name].unproven;
  const hasPassedTask = snapshot.tasks.some(
    ({ freight, phase, state }) =>
      freight === id && phase === 'verification' && state === 'Succeeded',
  );
  if (hasPassedTask || stages.some(isVerifiedAwake)) {
    return 0;
  }
  const hasCrashed = snapshot.runs.some(it => it.freight === id && it.recovery);
  return Math.min(
    ...stages
      .filter(({ name }) => Object.hasOwn(status.currentlyIn, name))
      .flatMap(stage => readServing(readVersionFacts(snapshot, stage)).facts)
      .map(target => findReadyTime(target, id, hasCrashed)),
  );
}

/**
 * Without access to the pods, a healthy workload that is not idle has ready ones,
 * unless they are terminating. So it must stay that way for a minute, as must one that
 * was seen crashing.
 */
function findReadyTime(
  { serving, workloads, healthySince, report }: StageServing['facts'][number],
  id: string,
  hasCrashed: boolean,
): number {
  if (serving && !hasCrashed) {
    return serving.some(it => it.freight === id) ? 0 : Infinity;
  }
  const isAwake = workloads.some(
    it => it.version.freight === id && it.state !== 'idle',
  );
  // A sync of other resources does not say which images the workloads have.
  const isConfirmed =
    workloads.length === 0 &&
    report?.freight === id &&
    report.imageMatch === 'confirmed';
  // It can wake between two probes, so that only its report shows the change.
  const awakeSince =
    isAwake && healthySince && [healthySince, report?.at ?? ''].sort()[1];
  const since = isConfirmed ? report.at : awakeSince;
  return since ? toMillis(since) + MIN_READY_MS : Infinity;
}

import { healthTypes, MIN_READY_MS } from '../../execution/lifecycle';
import { readStageRecords, StageRecords } from '../../execution/releases';
import { deploysBySteps } from '../../execution/steps/rollbackTriggers';
import { own } from '../../lib/own';
import { formatList } from '../../lib/sentences';
import { toMillis } from '../../lib/time/instant';
import { EvidenceGap, PipelineSnapshot, Stage } from '../../model';
import {
  heldName,
  identifyWorkload,
  readServing,
  StageServing,
} from '../../serving';
import { refersToFreight } from '../conditions';
import { snapshotIndex } from '../lookup/SnapshotIndex';

export interface MissingEvidence {
  gap: EvidenceGap;
  /** A clause that says what the stage has instead, such as `scaled to zero`. */
  message: string;
  /** Set if a source reports the cause. Otherwise, the evidence may only be absent for the moment. */
  isReported?: boolean;
  /** Set if the stage has pods that are not yet known to be ready. */
  isStarting?: boolean;
  /** When they count as ready if nothing changes, in epoch milliseconds. */
  endsAt?: number;
}

/** The source of the evidence that a version has run in a stage, or the reason for its absence. */
export type Evidence =
  | { shownBy: 'pods' | 'report' | 'task' | 'healthCheck' | 'steps' }
  | MissingEvidence;

type Target = StageServing['facts'][number];

interface Subject {
  snapshot: PipelineSnapshot;
  stage: Stage;
  records: StageRecords;
  /** IDs of the freight, which is deployed as a unit. */
  ids: string[];
  targets: Target[];
}

const IDLE: MissingEvidence = { gap: 'idle', message: 'scaled to zero' };

const STARTING: MissingEvidence = {
  gap: 'idle',
  message: 'its pods are not yet known to be ready',
  isStarting: true,
};

const UNWATCHED: MissingEvidence = {
  gap: 'unwatched',
  message: 'nothing watches its deployment',
};

/** The first case that applies decides. */
const CASES: Array<(subject: Subject) => Evidence | undefined> = [
  // A test that passes says nothing about the workload that stayed behind.
  findOldPods,
  findPassedTask,
  findCheckOfVersion,
  assessTargets,
  findCheckOfStep,
  findDeployingSteps,
];

/**
 * Returns what shows that the stage's current freight has run there.
 *
 * @param ids - the freight, or the members of a set
 */
export function assessEvidence(
  snapshot: PipelineSnapshot,
  stage: Stage,
  ids: string[],
): Evidence {
  const subject = readSubject(snapshot, stage, ids);
  return (
    CASES.reduce<Evidence | undefined>(
      (found, assess) => found ?? assess(subject),
      undefined,
    ) ?? UNWATCHED
  );
}

/**
 * Whether the stage's reports still describe this freight. They do not after a failed probe,
 * which lists no workloads, or once the targets have the next version. In both cases, the
 * workload that caused the missing evidence is no longer listed, and would wrongly seem fixed.
 */
export function isObservable(
  snapshot: PipelineSnapshot,
  stage: Stage,
  ids: string[],
): boolean {
  const { records, targets } = readSubject(snapshot, stage, ids);
  const workloads = targets.flatMap(it => it.workloads);
  return (
    records.health.every(it => it.status !== 'Unknown' || it.workloads) &&
    (workloads.length === 0 ||
      workloads.some(it => ids.includes(it.version.freight ?? '')))
  );
}

/** Returns why nothing shows, at this time, that the freight has run. */
export function findMissingEvidence(
  evidence: Evidence,
  now: Date,
): MissingEvidence | undefined {
  return 'gap' in evidence && (evidence.endsAt ?? Infinity) > now.getTime()
    ? evidence
    : undefined;
}

function readSubject(
  snapshot: PipelineSnapshot,
  stage: Stage,
  ids: string[],
): Subject {
  const records = readStageRecords(snapshot, stage);
  const origins = ids.map(id => snapshotIndex(snapshot).freight(id)?.origin);
  const targets = readServing(records).facts.filter(it =>
    origins.includes(it.origin),
  );
  return { snapshot, stage, records, ids, targets };
}

/** Names the workloads that want pods and keep another version, in the targets that have this one. */
function findOldPods(subject: Subject): Evidence | undefined {
  const { records, ids, targets } = subject;
  const hasVersion = ({ version }: Target['workloads'][number]) =>
    ids.includes(version.freight ?? '');
  const notes = targets
    .filter(it => it.workloads.some(hasVersion))
    .flatMap(({ workloads, outdatedLeftovers, hasMixedImages }) => [
      ...workloads
        .filter(it => it.state !== 'idle')
        .flatMap(it => {
          if (hasVersion(it)) {
            return describeOldPods(it, hasMixedImages) ?? [];
          }
          const { freight = [], value } = it.version;
          const held = heldName(records, { freight: [freight].flat(), value });
          return belongsToOtherStage(subject, it)
            ? []
            : `${it.kind} ${it.name} still has ${held}`;
        }),
      ...outdatedLeftovers.map(
        // Argo CD lists the images of all pods together, so this one may be a finished Job's.
        name => `${name} is not in git, and may still run another version`,
      ),
    ]);
  return notes.length > 0
    ? {
        gap: 'oldPods',
        message: formatList([...new Set(notes)]),
        isReported: true,
      }
    : undefined;
}

/**
 * Says that a workload has pods of its previous template. Without access to the pods, the
 * tool only lists images of two versions. A Deployment soon ends that state, whereas a
 * StatefulSet with a partition keeps it.
 */
function describeOldPods(
  { kind, name, state, retainsPods }: Target['workloads'][number],
  hasMixedImages: boolean,
): string | undefined {
  if (retainsPods) {
    return `${kind} ${name} still has its previous pods`;
  }
  return !state && kind === 'StatefulSet' && hasMixedImages
    ? `${kind} ${name} may still have its previous pods, which Promotions may not read`
    : undefined;
}

/** A canary stage and production can watch one Application, and each deploy a part of it. */
function belongsToOtherStage(
  { snapshot, stage }: Subject,
  workload: Target['workloads'][number],
): boolean {
  const stages = snapshot.current
    .filter(
      it => it.stage !== stage.name && it.freight === workload.version.freight,
    )
    .map(it => it.stage);
  return snapshot.conditions
    .filter(it => stages.includes(it.stage))
    .flatMap(it => it.workloads ?? [])
    .some(it => identifyWorkload(it) === identifyWorkload(workload));
}

function findPassedTask({
  snapshot,
  stage,
  ids,
}: Subject): Evidence | undefined {
  return snapshot.tasks.some(
    it =>
      it.stage === stage.name &&
      ids.includes(it.freight) &&
      it.phase === 'verification' &&
      it.state === 'Succeeded',
  )
    ? { shownBy: 'task' }
    : undefined;
}

/**
 * Finds evidence in a passing health check whose configuration refers to the version. Other
 * checks prove nothing, because they also pass while the previous version runs.
 */
function findCheckOfVersion({
  stage,
  records,
  ids,
}: Subject): Evidence | undefined {
  return records.health.some(
    ({ type, target, status, freight = '', workloads, diagnosis }) =>
      status === 'True' &&
      ids.includes(freight) &&
      // A source that reads workloads is also healthy without any pod.
      !workloads &&
      !diagnosis?.unchecked &&
      stage.conditions.some(
        it =>
          it.type === type &&
          it.target === target &&
          refersToFreight(it.config),
      ),
  )
    ? { shownBy: 'healthCheck' }
    : undefined;
}

/** One target is enough, as it is for a stage to move on. */
function assessTargets(subject: Subject): Evidence | undefined {
  const all = subject.targets.flatMap(it => assessTarget(subject, it) ?? []);
  return (
    all.find(it => 'shownBy' in it) ??
    all.find(it => 'gap' in it && it.endsAt) ??
    all.find(it => it !== IDLE) ??
    all.at(0)
  );
}

/** @returns undefined if the target says nothing about the version */
function assessTarget(subject: Subject, target: Target): Evidence | undefined {
  const { records, ids } = subject;
  const { serving, report, workloads, isIdle, isOutOfSync } = target;
  const isOwn = (it?: { freight?: string }) => ids.includes(it?.freight ?? '');
  if (!isOwn(report) && !workloads.some(it => isOwn(it.version))) {
    return undefined;
  }
  const unchecked = whyUnchecked(records, target);
  if (unchecked) {
    return { gap: 'unwatched', message: unchecked, isReported: true };
  }
  if (isIdle) {
    return IDLE;
  }
  const wasIdle = wasVerifiedIdle(subject);
  if (serving) {
    const hasCrashed =
      wasIdle && records.runs.some(it => isOwn(it) && it.recovery);
    if (!serving.some(isOwn)) {
      return STARTING;
    }
    return hasCrashed ? awaitReadyPods(target) : { shownBy: 'pods' };
  }
  // Without access to the pods, a workload that was scaled to zero by hand still lists its terminating ones.
  if (wasIdle || isOutOfSync) {
    return awaitReadyPods(target);
  }
  return isOwn(report) && report?.phase === 'Succeeded'
    ? { shownBy: 'report' }
    : undefined;
}

function wasVerifiedIdle({ snapshot, stage, ids }: Subject): boolean {
  const { verifiedIn = {} } =
    snapshotIndex(snapshot).freight(ids[0])?.status ?? {};
  const { unproven, evidenceGap = 'idle' } = own(verifiedIn, stage.name) ?? {};
  return unproven === true && evidenceGap === 'idle';
}

/**
 * Counts pods whose readiness is uncertain as evidence once the deployment tool has reported
 * them healthy for a minute.
 */
function awaitReadyPods({
  workloads,
  healthySince,
  confirmedAt,
  report,
}: Target): Evidence {
  // A sync of other resources lists no workloads, so only the images of the pods show a change.
  const since =
    workloads.length === 0
      ? confirmedAt
      : healthySince && [healthySince, report?.at ?? ''].sort()[1];
  return since
    ? { ...STARTING, endsAt: toMillis(since) + MIN_READY_MS }
    : STARTING;
}

/** Another health check of the target makes up for a tool that ignores the workloads. */
function whyUnchecked(
  { health }: StageRecords,
  { target: name, report }: Pick<Target, 'target' | 'report'>,
): string | undefined {
  const checks = health.filter(
    ({ target = name }) => target === (name ?? target),
  );
  return checks.some(
    it =>
      it.status === 'True' &&
      !it.diagnosis?.unchecked &&
      !it.source.startsWith('step:'),
  )
    ? undefined
    : [...checks, report].map(it => it?.diagnosis?.unchecked).find(Boolean);
}

/** A step such as `argocd-sync` registers a check of the revision that it has deployed. */
function findCheckOfStep({ records, ids }: Subject): Evidence | undefined {
  const checks = records.current
    .filter(it => ids.includes(it.freight))
    .flatMap(it => it.healthChecks ?? []);
  const types = healthTypes({ healthy: [] }, checks);
  if (
    !records.health.some(it => types.includes(it.type) && it.status === 'True')
  ) {
    return undefined;
  }
  const unchecked = whyUnchecked(records, {});
  return unchecked
    ? { gap: 'unwatched', message: unchecked, isReported: true }
    : { shownBy: 'healthCheck' };
}

function findDeployingSteps({ stage }: Subject): Evidence | undefined {
  const { steps } = stage.promotion;
  return steps.length > 0 && deploysBySteps(steps)
    ? { shownBy: 'steps' }
    : undefined;
}

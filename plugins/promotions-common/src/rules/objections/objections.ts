import {
  FreightWithStatus,
  PipelineSnapshot,
  Rejection,
  RollbackMark,
  Stage,
} from '../../model';
import { isRejectedFor } from '../availability/rejections';
import { isOnlyBaseline } from '../baseline';
import {
  SnapshotIndex,
  snapshotIndex,
  StageRollback,
} from '../lookup/SnapshotIndex';
import { Effects, EFFECTS, ObjectionKind } from './effects';
import { reintroductions } from './reintroductions';
import { upstreamFailures } from './upstreamFailures';
import { withdrawalIn } from './withdrawal';
import { findLoweredUpstreams } from './loweredUpstreams';
import { findUnmarkedUndo } from './undoneByTrain';
import { markOf } from '../rollbackMarks';

/** Something that is known against a version in a stage. */
export interface Objection {
  kind: ObjectionKind;
  /** When it arose. Absent for a baseline, and until a rollback starts. */
  at?: string;
  /** Where the version was rolled back or has failed. A reader may not see it. */
  stage?: string;
  by?: string;
  reason?: string;
  /** Whether a withdrawn reference is confirmed to be missing. */
  missing?: boolean;
  retractedBy?: string;
  rollback?: RollbackMark;
  /** Names of the rolled-back artifacts. */
  artifacts?: string[];
}

/** Lists every objection to a version in a stage, most serious first. */
export function objectionsTo(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
): Objection[] {
  const index = snapshotIndex(snapshot);
  const undo = findUnmarkedUndo(index.promotions(stage.name), freight.id);
  const rollbacks = [
    ...index.rollbacks(freight),
    ...(undo ? [{ stage: stage.name, ...markOf(undo) }] : []),
  ];
  const all = recordedObjections(stage, {
    rejection: index.rejections().find(stage, freight),
    withdrawal: withdrawalIn(snapshot, stage, freight),
    rollbacks: rollbacks.map(it => ofRollback(index, it)),
  });
  for (const rollback of reintroductions(index, stage, freight)) {
    all.push({ kind: 'rolledBackArtifact', ...ofRollback(index, rollback) });
  }
  for (const failure of upstreamFailures(index, stage, freight)) {
    all.push({ kind: 'failedUpstream', ...failure });
  }
  for (const lowered of findLoweredUpstreams(index, stage, freight)) {
    all.push({ kind: 'loweredUpstream', ...lowered });
  }
  if (isOnlyBaseline(freight)) {
    all.push({ kind: 'baseline' });
  }
  return all;
}

/** The objections that a client can see in the freight itself, without a decision. */
export function objectionsInStatus(
  stage: Pick<Stage, 'name'>,
  { status, withdrawn }: FreightWithStatus,
): Objection[] {
  return recordedObjections(stage, {
    rejection: status.rejections.find(it => isRejectedFor(stage, it)),
    withdrawal: withdrawn,
    rollbacks: Object.entries(status.rolledBackFrom ?? {}).map(
      ([name, rollback]) => ({ stage: name, rollback }),
    ),
  });
}

function recordedObjections(
  { name }: Pick<Stage, 'name'>,
  records: {
    rejection?: Rejection;
    withdrawal: FreightWithStatus['withdrawn'];
    rollbacks: Array<Omit<Objection, 'kind'>>;
  },
): Objection[] {
  const { rejection, withdrawal, rollbacks } = records;
  const all: Objection[] = [];
  if (rejection) {
    const { at, by, reason } = rejection;
    all.push({ kind: 'rejected', at, by, reason });
  }
  if (withdrawal) {
    all.push({ kind: 'withdrawn', ...withdrawal });
  }
  for (const it of rollbacks.filter(({ stage }) => stage === name)) {
    all.push({ kind: 'rolledBackHere', ...it });
  }
  for (const it of rollbacks.filter(({ stage }) => stage !== name)) {
    all.push({ kind: 'rolledBack', ...it });
  }
  return all;
}

/**
 * Builds the objection for a rollback. Its time is when decisions began to warn of the
 * rollback: when it was requested or, for a revert in git, when the commit was observed.
 */
function ofRollback(
  index: SnapshotIndex,
  { stage, artifacts, ...rollback }: StageRollback & { artifacts?: string[] },
): Omit<Objection, 'kind'> {
  const request = index
    .promotions(stage)
    .find(({ id }) => id === rollback.promotionId);
  const { kind, requestedAt = rollback.at } = rollback;
  const at = kind === 'git' ? rollback.at : requestedAt;
  const hasStarted = request?.phase !== 'Pending';
  return { stage, artifacts, rollback, ...(hasStarted && { at }) };
}

/** Returns the most serious objection that has the effect on a use. */
export function findEffect<Use extends keyof Effects>(
  objections: Objection[],
  use: Use,
  effect: Effects[Use],
): Objection | undefined {
  return objections.find(({ kind }) => EFFECTS[kind][use] === effect);
}

/**
 * Whether a selection passes over the version although its decision may be
 * Eligible. A rejected one remains selected, so that it blocks its whole set.
 */
export function isSuspect(
  use: 'policy' | 'suggest',
  ...args: Parameters<typeof objectionsTo>
): boolean {
  const others = objectionsTo(...args).filter(it => it.kind !== 'rejected');
  return findEffect(others, use, 'no') !== undefined;
}

import { Finding, FindingKind, StageStatus } from '../model';

/*
 * Earlier versions had a separate vocabulary for each surface. Their values are
 * part of the API, and are derived from findings here.
 */

export type ExplanationStatus =
  | 'Released'
  | 'InProgress'
  | 'Unhealthy'
  | 'Drifted'
  | 'Failed'
  | 'Ready'
  | 'Waiting'
  | 'Blocked'
  | 'NoVersion';

/** The kinds of cause that hold a version back in a stage, most severe first. */
export const ROOT_CAUSE_KINDS = [
  'unhealthy',
  'failed',
  'rolledBack',
  'blocked',
  'paused',
  'notPromoted',
  'inProgress',
] as const;

export type RootCauseKind = (typeof ROOT_CAUSE_KINDS)[number];

export type CauseKind =
  | RootCauseKind
  | 'syncWindow'
  | 'waiting'
  | 'allPaused'
  | 'manual'
  | 'origin'
  | 'setup';

/** Each kind is a notification topic that users can turn off. */
export const NOTIFICATION_KINDS = [
  'approval-wanted',
  'promotion-ended',
  'stage-failed',
  'stage-unhealthy',
  'stage-stalled',
  'rolled-back',
  'pipeline-message',
  'document-broken',
  'changed-outside',
  'drift',
] as const;

export type NotificationKind = (typeof NOTIFICATION_KINDS)[number];

interface Released {
  /** The `state` of the stage. */
  state?: StageStatus;
  /** The `status` of a version that the finding is about. */
  status?: ExplanationStatus;
  /** Its `kind` among the `causes`. Absent if it holds nothing back. */
  cause?: CauseKind;
  /** Absent if it notifies nobody, or if another notification covers it. */
  notification?: NotificationKind;
}

const UNHEALTHY: Released = {
  state: 'unhealthy',
  status: 'Unhealthy',
  cause: 'unhealthy',
  notification: 'stage-unhealthy',
};
const FAILED = { status: 'Failed', cause: 'failed' } as const;
const RUN_FAILED: Released = { ...FAILED, notification: 'stage-failed' };
const PROMOTION_FAILED: Released = {
  ...FAILED,
  state: 'promotionFailed',
  notification: 'promotion-ended',
};
const CHANGED: Released = {
  state: 'drifted',
  status: 'Drifted',
  cause: 'failed',
  notification: 'changed-outside',
};
const BUSY = { status: 'InProgress', cause: 'inProgress' } as const;
const STALLED: Released = { ...BUSY, notification: 'stage-stalled' };
const MERGE: Released = { ...BUSY, notification: 'approval-wanted' };
const ASKED: Released = { cause: 'blocked', notification: 'approval-wanted' };
const REFUSED: Released = { cause: 'blocked', notification: 'promotion-ended' };

const RELEASED: Record<FindingKind, Released> = {
  unhealthy: UNHEALTHY,
  unhealthyRollout: { ...UNHEALTHY, ...BUSY },
  noResponse: UNHEALTHY,
  notReady: UNHEALTHY,
  notStopped: { cause: 'failed', notification: 'stage-failed' },
  rollbackFailed: PROMOTION_FAILED,
  failedPartway: PROMOTION_FAILED,
  notDeployed: PROMOTION_FAILED,
  deployedLate: PROMOTION_FAILED,
  deployFailed: { ...RUN_FAILED, state: 'deployFailed' },
  verificationFailed: { ...RUN_FAILED, state: 'verificationFailed' },
  tasksFailed: { ...RUN_FAILED, state: 'tasksFailed' },
  promotionFailed: PROMOTION_FAILED,
  rollbackRefused: { cause: 'failed', notification: 'rolled-back' },
  mergeUnwanted: { cause: 'failed', notification: 'stage-failed' },
  mergeConflict: MERGE,
  rollbackStalled: STALLED,
  stalled: STALLED,
  notHealthyYet: { status: 'Unhealthy', cause: 'unhealthy' },
  rollbackDue: { cause: 'waiting' },
  abortedPartway: { cause: 'failed', notification: 'promotion-ended' },
  changeIneffective: CHANGED,
  changedOutside: CHANGED,
  drifted: { ...CHANGED, cause: 'inProgress', notification: 'drift' },
  outage: { cause: 'waiting' },
  healthUnknown: { cause: 'waiting', notification: 'stage-unhealthy' },
  originFailing: { cause: 'origin', notification: 'document-broken' },
  runsRejected: { cause: 'failed' },
  aborting: { ...BUSY, state: 'promoting' },
  mergeBlocked: BUSY,
  waitingForMerge: MERGE,
  rollingBack: { ...BUSY, state: 'promoting' },
  promoting: { ...BUSY, state: 'promoting' },
  deploying: { ...BUSY, state: 'deploying' },
  verifying: { ...BUSY, state: 'verifying' },
  finishing: { ...BUSY, state: 'finishing' },
  running: { state: 'running' },
  verified: { state: 'verified' },
  notPromoted: { state: 'empty' },
  empty: { state: 'empty' },
  passesOn: { state: 'passesOn' },
  rolledBack: { notification: 'rolled-back' },
  aborted: {},
  rollbackCalledOff: {},
  workloadsUnchecked: {},
  syncWindow: { cause: 'syncWindow' },
  waiting: { cause: 'waiting' },
  rollbackRequested: { cause: 'blocked' },
  needsOverride: ASKED,
  rollbackNeedsApproval: ASKED,
  needsApproval: ASKED,
  queued: { cause: 'blocked' },
  requestOutdated: ASKED,
  requestUnattainable: ASKED,
  requestRejected: REFUSED,
  requestDeclined: REFUSED,
  setup: { cause: 'setup' },
  paused: { cause: 'paused' },
  manual: { cause: 'manual' },
  allPaused: { cause: 'allPaused' },
  starved: { cause: 'waiting' },
  originWaiting: { cause: 'origin' },
  versionFailed: FAILED,
  versionRolledBack: { ...FAILED, cause: 'rolledBack' },
  versionWaiting: { status: 'Waiting', cause: 'blocked' },
  versionPassedOver: { cause: 'notPromoted' },
  versionNotPromoted: { cause: 'notPromoted' },
};

type Projectable = Pick<Finding, 'kind' | 'runId' | 'needs' | 'detailOf'>;

/** Returns the released values of a finding. A kind of a later version has none. */
export function released({ kind, runId, needs }: Projectable): Released {
  const row: Released = Object.hasOwn(RELEASED, kind)
    ? RELEASED[kind as FindingKind]
    : {};
  if (kind === 'rollingBack' && runId) {
    return { ...row, state: 'deploying' };
  }
  if (kind === 'rolledBack' && needs !== 'nobody') {
    return { ...row, state: 'rolledBack' };
  }
  // A node drain must not fail a script that checks the stage.
  return (kind === 'notReady' || kind === 'noResponse') && needs === 'nobody'
    ? { cause: 'waiting', notification: row.notification }
    : row;
}

/** A stage has only one `state`: the first of these that a finding has. */
const STATE_PRECEDENCE: StageStatus[] = [
  'promoting',
  'passesOn',
  'promotionFailed',
  'deployFailed',
  'verificationFailed',
  'tasksFailed',
  'unhealthy',
  'drifted',
  'deploying',
  'verifying',
  'finishing',
  'rolledBack',
  'verified',
  'running',
  'empty',
];

/** Returns the `state` of a stage, and its `message`. */
export function stageState(
  findings: ReadonlyArray<Projectable & Pick<Finding, 'cause'>>,
): [StageStatus, string?] {
  // The run is about a version that git no longer has.
  const relevant = findings.filter(it => it.detailOf !== 'changedOutside');
  for (const state of STATE_PRECEDENCE) {
    const finding = relevant.find(it => released(it).state === state);
    if (finding) {
      return [state, finding.cause.message];
    }
  }
  // Only its health is in doubt.
  return ['running', findings[0]?.cause.message];
}

/** Returns the fields of the matrix that describe the state of a stage. */
export function matrixFields(
  findings: ReadonlyArray<Projectable & Pick<Finding, 'cause'>>,
) {
  const [state] = stageState(findings);
  const { kind } = findings[0];
  const isDown = findings.some(
    it => released(it).cause === 'unhealthy' || it.kind === 'unhealthyRollout',
  );
  return {
    state,
    situation: kind === state ? undefined : kind,
    unhealthy: (isDown && state !== 'unhealthy') || undefined,
    rolledBack: findings.some(it => it.kind === 'rolledBack') || undefined,
  };
}

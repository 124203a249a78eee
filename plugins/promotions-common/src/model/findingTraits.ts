import { ActionKind } from './findingActions';
import { FailureKind } from './failure';
import { StageStatus } from './stageStatus';

/**
 * `danger` and `warning` mean that something is wrong. A warning that needs
 * nobody is `waiting`, like ordinary waiting.
 */
export const TONES = [
  'danger',
  'warning',
  'info',
  'waiting',
  'success',
  'neutral',
] as const;

export type StageTone = (typeof TONES)[number];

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

/** The event that ends a problem. The users who were notified of it are then notified again. */
export type ProblemEnd =
  'recovery' | 'probe' | 'release' | 'match' | 'progress' | 'poll' | 'resume';

/** The columns of `FINDINGS`. All are required, and `null` means none. */
export interface FindingTraits {
  group:
    | 'down'
    | 'doubt'
    | 'failedRun'
    | 'partway'
    | 'commit'
    | 'stall'
    | 'canary'
    | 'pullRequest'
    | 'promotion'
    | 'run'
    | 'request'
    | 'atRest'
    | null;
  /**
   * The default tone. The check that reports the finding lowers `tone` and `needs` while the
   * problem may still resolve by itself.
   */
  tone: StageTone;
  needs: 'nobody' | 'requester' | 'owners' | 'approvers' | 'administrators';
  notification: NotificationKind | null;
  endsWith: ProblemEnd | null;
  /** The candidates, best first, or the name of the adviser that chooses them. */
  actions: readonly ActionKind[] | string;
  /** The cause of the failure that it reports. */
  failure: Exclude<FailureKind, 'rollback'> | null;
  /** Whether its cause is on a target, so that it has the target's links. */
  isOnTarget: boolean;
  /** The stage's `state` in the API while it has this finding. */
  state: StageStatus | null;
  /** The `status` in the API's explanation of a version that the finding is about. */
  status: ExplanationStatus | null;
  /** The finding's `kind` in the API's list of `causes` that block a version. */
  cause: CauseKind | null;
  label: string;
  sentence: string;
}

/* The cells that several rows share. */

export const NOTE = {
  group: null,
  needs: 'nobody',
  notification: null,
  endsWith: null,
  failure: null,
  isOnTarget: false,
  state: null,
  status: null,
  cause: null,
} as const;

export const WAITING = { ...NOTE, tone: 'waiting', cause: 'waiting' } as const;

export const AT_REST = { ...NOTE, group: 'atRest', actions: [] } as const;

const BUSY = {
  ...NOTE,
  tone: 'info',
  status: 'InProgress',
  cause: 'inProgress',
} as const;

export const PROMOTING = {
  ...BUSY,
  group: 'promotion',
  state: 'promoting',
} as const;

export const RUN = { ...BUSY, group: 'run', actions: ['wait'] } as const;

export const DOWN = {
  group: 'down',
  tone: 'danger',
  needs: 'owners',
  notification: 'stage-unhealthy',
  endsWith: 'recovery',
  failure: 'health',
  isOnTarget: true,
  state: 'unhealthy',
  status: 'Unhealthy',
  cause: 'unhealthy',
} as const;

export const FAILED = {
  ...NOTE,
  tone: 'danger',
  needs: 'owners',
  notification: 'stage-failed',
  endsWith: 'release',
  cause: 'failed',
} as const;

export const FAILED_RUN = {
  ...FAILED,
  group: 'failedRun',
  status: 'Failed',
} as const;

export const UNAPPLIED = {
  ...NOTE,
  tone: 'warning',
  needs: 'owners',
  notification: 'stage-failed',
  endsWith: 'recovery',
  failure: 'deployment',
  isOnTarget: true,
} as const;

export const PARTWAY = {
  ...FAILED,
  group: 'partway',
  needs: 'requester',
  notification: 'promotion-ended',
  state: 'promotionFailed',
  status: 'Failed',
} as const;

export const CHANGED = {
  ...FAILED,
  tone: 'warning',
  notification: 'changed-outside',
  endsWith: 'match',
  state: 'drifted',
  status: 'Drifted',
} as const;

export const STALL = {
  ...BUSY,
  group: 'stall',
  tone: 'warning',
  needs: 'owners',
  notification: 'stage-stalled',
  endsWith: 'progress',
  actions: 'stall',
  isOnTarget: true,
} as const;

export const CANARY = {
  ...BUSY,
  group: 'canary',
  actions: 'canary',
  isOnTarget: true,
} as const;

export const MERGE = {
  ...BUSY,
  group: 'pullRequest',
  needs: 'owners',
  notification: 'approval-wanted',
} as const;

export const QUEUED = {
  ...WAITING,
  group: 'request',
  cause: 'blocked',
} as const;

export const UNDECIDED = {
  ...QUEUED,
  notification: 'approval-wanted',
} as const;

export const REFUSED = {
  ...QUEUED,
  needs: 'requester',
  notification: 'promotion-ended',
} as const;

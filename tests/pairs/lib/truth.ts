/*
 * The ground truth of a stage, and the problems that follow from it. It is plain
 * data, so that it can be copied, and uses none of the product's rules.
 */
import { FindingKind } from '@promotions/backstage-plugin-promotions-common/internal';
import { Reading } from './Backend';
import { Causes } from './causes';
import { Attempt, Deployment, Sync } from './controller';
import { Commit } from './git';

/** Where the release of a version goes wrong or waits, until a user fixes it. */
export type Obstacle =
  | 'slowStep'
  | 'pullRequest'
  | 'conflict'
  | 'failsBeforePush'
  | 'slowStepAfterPush'
  | 'failsAfterPush'
  | 'noSync'
  | 'failsToSync'
  | 'failsToSyncOnce'
  | 'verification'
  | 'promotionTasks';

/** The faults that the controller's health shows. Each hides those after it. */
const CONTROLLER = {
  clusterOutage: unknown('Timed out.', { outage: 'Cluster main' }),
  accessRefused: unknown('Access was refused.'),
  deleted: {
    status: 'False',
    reason: 'Missing',
    message: 'Deployment app is missing.',
    diagnosis: { missing: true },
  },
  badCommit: { status: 'False', reason: 'Degraded', message: 'Degraded.' },
  degraded: { status: 'False', reason: 'Degraded', message: 'Degraded.' },
  notReady: {
    ...unknown('0 of 3 pods are ready.', { health: 'notReady' }),
    reason: 'Progressing',
  },
} satisfies Record<string, Reading>;

export type Fault = keyof typeof CONTROLLER | 'noResponse';

export interface Truth {
  /** Freight IDs by version. */
  versions: Record<string, string>;
  /** The version of the last promotion that succeeded. */
  released?: string;
  /** The version that a promotion pushed last. */
  pushed?: string;
  /** The last commit that set the version. */
  git?: { version: string; at: string; isByHand?: boolean };
  /** The simulated history of the branch, oldest first. */
  commits: Commit[];
  /** Until then, git does not answer requests for its history. */
  gitDownUntil: number;
  /** Whether the controller has noticed a commit that it has yet to sync. */
  needsSync?: boolean;
  attempt?: Attempt;
  /** When the controller starts and ends its retry of a failed attempt. */
  retry?: { startsAt: number; endsAt: number };
  /** The controller's history, oldest first. */
  syncs: Sync[];
  /** Whether the controller states if a sync has changed resources. */
  statesChanges: boolean;
  running?: string;
  /** Each fault, with the version that has it, or true if all have it. */
  faults: Partial<Record<Fault, string | true>>;
  obstacles: Record<string, Obstacle>;
  /** The worker's state for each running promotion. */
  work: Record<
    string,
    { fence: number; step?: number; reason?: string; isMerged?: boolean }
  >;
  causes: Causes;
  /** The commit of the controller's newest report. */
  reportedCommit?: string;
  /** Set while reports are delayed: those that have not arrived, oldest first. */
  lateReports?: Array<Deployment & { at: string }>;
  /** Whether every pull request waits until a person merges it. */
  needsReview?: boolean;
  /** Whether the last step of a promotion waits until the controller has a result. */
  awaitsController?: boolean;
  verificationMs?: number;
  /** The problems that past events have left, and the findings that can say so. */
  problems: Partial<Record<Problem, FindingKind[]>>;
  /** Since when a health check has seen the target fail without a break. */
  downSince?: number;
  /** When each release started, and when its last task ended. */
  releases: Array<{ from: number; to?: number }>;
  backendStartedAt: number;
  frozenSince?: number;
}

type Problem =
  | 'failedPromotion'
  | 'partlyDeployed'
  | 'failedRun'
  | 'openPromotion'
  | 'rollout'
  | 'stall'
  | 'rolledBack'
  | 'clusterRollback'
  | 'pause'
  | 'origin';

const UNHEALTHY: FindingKind[] = [
  'unhealthy',
  'unhealthyRollout',
  'notHealthyYet',
];

const SHOWN_AS: Record<Fault, FindingKind[]> = {
  clusterOutage: ['outage'],
  accessRefused: ['healthUnknown'],
  deleted: UNHEALTHY,
  badCommit: UNHEALTHY,
  degraded: UNHEALTHY,
  notReady: ['notReady'],
  noResponse: ['noResponse'],
};

/** The findings that say that a target is down. */
export const DOWN: string[] = [...UNHEALTHY, 'notReady', 'noResponse'];

export function emptyTruth(): Truth {
  return {
    versions: {},
    commits: [],
    gitDownUntil: 0,
    syncs: [],
    statesChanges: true,
    faults: {},
    obstacles: {},
    work: {},
    causes: { defects: {}, inStage: [], runningSince: 0 },
    problems: {},
    releases: [],
    backendStartedAt: 0,
  };
}

function unknown(message: string, diagnosis?: Reading['diagnosis']): Reading {
  return { status: 'Unknown', reason: 'ProbeFailed', message, diagnosis };
}

function has({ faults, running }: Truth, fault: Fault): boolean {
  return faults[fault] === true || (faults[fault] ?? '') === running;
}

function controllerFault(truth: Truth) {
  const all = Object.keys(CONTROLLER) as Array<keyof typeof CONTROLLER>;
  return all.find(fault => has(truth, fault));
}

/** The faults that a health check can see. */
function visibleFaults(truth: Truth): Fault[] {
  const fault = controllerFault(truth);
  return [
    ...(fault ? [fault] : []),
    ...(has(truth, 'noResponse') ? ['noResponse' as const] : []),
  ];
}

export function isDown(truth: Truth): boolean {
  return visibleFaults(truth).some(it => DOWN.includes(SHOWN_AS[it][0]));
}

/** The result of each health check, by the type of its condition. */
export function readings(truth: Truth): Record<string, Reading> {
  const fault = controllerFault(truth);
  return {
    Healthy: fault ? CONTROLLER[fault] : { status: 'True' },
    Available: has(truth, 'noResponse')
      ? unknown('No response.', { health: 'noResponse' })
      : { status: 'True' },
  };
}

/** Whether a person has put another version into git than the released one. */
function isChangedByHand({ git, released }: Truth): boolean {
  return Boolean(git?.isByHand) && git?.version !== released;
}

export function isRollingOut({ problems }: Truth): boolean {
  const { rollout, openPromotion = [] } = problems;
  return rollout !== undefined || openPromotion.includes('promoting');
}

/** Every present problem, with the findings that can say so. */
export function problemsOf(truth: Truth): Record<string, FindingKind[]> {
  const { problems } = truth;
  const faults = visibleFaults(truth)
    // Pods are not ready in every rollout.
    .filter(fault => fault !== 'notReady' || !isRollingOut(truth))
    .map(fault => [fault, SHOWN_AS[fault]]);
  const { openPromotion = [] } = problems;
  const mayBeBlocked =
    truth.frozenSince && openPromotion.includes('waitingForMerge');
  return {
    ...Object.fromEntries(faults),
    ...problems,
    // A rollback or an overridden promotion still waits for its merge.
    ...(mayBeBlocked && { openPromotion: [...openPromotion, 'mergeBlocked'] }),
    ...(isChangedByHand(truth) && { git: ['changedOutside'] }),
  };
}

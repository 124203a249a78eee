import {
  DEPLOYMENT_PAUSED,
  ROLLOUT_PAUSED,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Diagnosis } from '@promotions/backstage-plugin-promotions-node/internal';
import { PodGroup } from './pods';
import { describeShortfall, FAILED_CREATE, Progress } from './progress';
import { WorkloadState } from './state';

export interface RolloutStatus {
  status: 'True' | 'False' | 'Unknown';
  reason: string;
  /** Sentence fragment that follows the workload's name. */
  description: string;
  diagnosis?: Diagnosis;
}

export const ROLLED_OUT = 'RolledOut';

const UNOBSERVED: RolloutStatus = {
  status: 'Unknown',
  reason: 'Progressing',
  description:
    'is not ready: its controller has not observed the latest change',
};

/** The workloads do not show whether Flagger's analysis is still due, or has failed. */
export const NOT_PROMOTED: RolloutStatus = {
  status: 'Unknown',
  reason: 'Progressing',
  description:
    'has a version that Flagger has not promoted, so its primary serves the previous one. The status of its Canary says why',
  diagnosis: { health: 'healthy' },
};

const CANNOT_CREATE_PODS = `cannot create pods (${FAILED_CREATE}). The events of its ReplicaSet name the cause, such as a full quota`;

/**
 * The status of `kubernetes-workload`, which does not see the pods. `False` is
 * evidence against the version that the stage runs, so an unfinished rollout is `Unknown`.
 *
 * @param isDesired - whether an image is the version that the stage should run
 */
export function rolloutOf(
  { progress, images }: WorkloadState,
  isDesired: (image: string) => boolean,
): RolloutStatus {
  if (!progress || progress.isOnDelete) {
    return {
      status: 'Unknown',
      reason: 'NoRollout',
      description:
        'has the update strategy OnDelete. Only RollingUpdate is supported',
    };
  }
  if (!progress.isObserved) {
    return UNOBSERVED;
  }
  const isDown = progress.available === 0 || staysBelowMinimum(progress);
  const unavailable = isDown && findUnavailable(progress);
  if (unavailable || !progress.isPastDeadline) {
    return unavailable || describeProgress(progress);
  }
  const missed = describeMissedDeadline(progress);
  return images.some(isDesired)
    ? missed
    : {
        ...missed,
        status: 'Unknown',
        diagnosis: { health: 'notReady' },
      };
}

/**
 * The status of a workload that is a stage's target. Only its own deadline or an abort
 * makes it `False`, because a service may restart twice while it waits for its database.
 *
 * @param pods - Optional. Without them, the workload's counts decide.
 */
export function judgeWorkload(
  { kind, progress, isSuspended }: WorkloadState,
  pods?: PodGroup[],
): RolloutStatus {
  if (!progress) {
    const description = isSuspended ? 'is suspended' : 'is scheduled';
    return { status: 'True', reason: ROLLED_OUT, description };
  }
  if (!progress.isObserved) {
    return UNOBSERVED;
  }
  if (progress.desired === 0) {
    const description = 'is scaled to zero';
    return { status: 'True', reason: ROLLED_OUT, description };
  }
  if (progress.isDegraded) {
    const description = 'was aborted or has failed';
    return { status: 'False', reason: 'Degraded', description };
  }
  // After an undo, the deadline of the previous template stays in the status for a moment.
  const isStuck = pods
    ? progress.cannotCreatePods ||
      pods.some(it => !it.isOld && it.ready < it.total)
    : progress.hasUnavailable;
  if (progress.isPastDeadline && isStuck) {
    return describeMissedDeadline(progress);
  }
  // While old pods are being replaced, only the rollout's own deadline counts. Otherwise, the fix
  // for a long outage would fail at once, because too few pods have been available for so long.
  const isDown = staysBelowMinimum(progress) && !progress.hasOldPods;
  const status =
    (isDown && findUnavailable(progress)) ||
    describeProgress({
      ...progress,
      outdated: progress.isPartitioned
        ? 'its partition keeps pods on the previous template'
        : progress.outdated,
    });
  return kind === 'Rollout' && status.reason === DEPLOYMENT_PAUSED
    ? { ...status, reason: ROLLOUT_PAUSED }
    : status;
}

/** Returns why pods of an earlier template stay until a user acts, if any do. */
export function findRetention(progress: Progress) {
  const { isObserved, desired, isOnDelete, outdated, isPartitioned } = progress;
  if (!isObserved || desired === 0) {
    return undefined;
  }
  if (isOnDelete && outdated) {
    return 'onDelete' as const;
  }
  return isPartitioned ? ('partition' as const) : undefined;
}

function describeMissedDeadline({ cannotCreatePods }: Progress): RolloutStatus {
  return {
    status: 'False',
    reason: 'ProgressDeadlineExceeded',
    description: cannotCreatePods
      ? `exceeded its rollout deadline, and ${CANNOT_CREATE_PODS}`
      : 'exceeded its rollout deadline. Check its new pods',
  };
}

/** Adds the cause to a count of missing pods, if it is known. */
function explain({ cannotCreatePods }: Progress, shortfall: string): string {
  return cannotCreatePods
    ? `${shortfall}. It ${CANNOT_CREATE_PODS}`
    : shortfall;
}

function staysBelowMinimum({ minimumDueAt = Infinity }: Progress): boolean {
  return Date.now() > minimumDueAt;
}

function findShortage({ available, desired }: Progress) {
  return describeShortfall('available', available, desired);
}

function findUnavailable(progress: Progress): RolloutStatus | undefined {
  const shortage = findShortage(progress);
  return shortage && !progress.expectsDowntime
    ? {
        status: 'False',
        reason: 'Unavailable',
        description: `is unavailable: ${explain(progress, shortage)}`,
      }
    : undefined;
}

/** `True` when `kubectl rollout status` would finish. */
function describeProgress(progress: Progress): RolloutStatus {
  const shortage = findShortage(progress);
  const unfinished = progress.outdated ?? shortage;
  if (!unfinished) {
    return { status: 'True', reason: ROLLED_OUT, description: 'is rolled out' };
  }
  if (progress.isPaused) {
    const description = `is paused: ${unfinished}`;
    return { status: 'Unknown', reason: DEPLOYMENT_PAUSED, description };
  }
  return {
    status: 'Unknown',
    reason: 'Progressing',
    description: `is not ready: ${explain(progress, unfinished)}`,
    diagnosis: {
      health: shortage || progress.hasUnavailable ? 'notReady' : 'healthy',
    },
  };
}

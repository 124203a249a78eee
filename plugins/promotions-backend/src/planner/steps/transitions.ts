import {
  formatDuration,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  pausesTimeout,
  retryDelay,
  StepLimits,
  timesOutAt,
  CONTROLLER_STEPS,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** The result of one attempt at a step, whether returned or thrown. */
export type AttemptResult =
  | {
      status: 'Succeeded' | 'Skipped' | 'Failed' | 'Errored';
      message?: string;
      output?: Record<string, unknown>;
      /** If true, the step is not retried. */
      terminal?: boolean;
    }
  | {
      status: 'Running';
      message?: string;
      output?: Record<string, unknown>;
      /** Milliseconds. */
      retryAfterMs: number;
      waitingFor?: StepRecord['waitingFor'];
    };

/** Bounds of `retryAfterMs`. */
const MIN_RETRY_AFTER_MS = 1_000;
const MAX_RETRY_AFTER_MS = 60 * 60_000;

/**
 * Returns the record to store before a step's runner starts. If a crash or
 * shutdown interrupts the attempt, the step is started again, which counts as
 * an attempt but not as an error.
 */
export function startAttempt(step: StepRecord, now: Date): StepRecord {
  const { wakeAt: _wakeAt, ...rest } = step;
  return {
    ...rest,
    state: 'Running',
    attempts: step.attempts + 1,
    unanswered: (step.unanswered ?? 0) + 1,
    startedAt: step.startedAt ?? now.toISOString(),
  };
}

/**
 * Returns the record after an attempt. Every failure counts towards the error
 * threshold. Below it, the step stays Running and is retried at `wakeAt`,
 * unless the failure is terminal. Any other result resets the count.
 */
export function endAttempt(
  step: StepRecord,
  result: AttemptResult,
  limits: StepLimits,
  now: Date,
): StepRecord {
  const { unanswered: _unanswered, ...rest } = step;
  const wait = result.status === 'Running' ? result.waitingFor : undefined;
  const updated: StepRecord = {
    ...withWait(rest, wait, now),
    message: result.message,
    output: result.output ?? step.output,
  };
  switch (result.status) {
    case 'Succeeded':
    case 'Skipped':
      return ended({ ...updated, consecutiveErrors: 0 }, result.status, now);
    case 'Running':
      return waiting(
        { ...updated, consecutiveErrors: 0 },
        Math.min(
          Math.max(result.retryAfterMs, MIN_RETRY_AFTER_MS),
          MAX_RETRY_AFTER_MS,
        ),
        limits,
        now,
      );
    default: {
      const consecutiveErrors = step.consecutiveErrors + 1;
      const failed = { ...updated, consecutiveErrors };
      return result.terminal || consecutiveErrors >= limits.errorThreshold
        ? ended(failed, result.status, now)
        : waiting(failed, retryDelay(consecutiveErrors), limits, now);
    }
  }
}

/** Starts, continues or ends the expected wait of a step. */
export function withWait(
  step: StepRecord,
  wait: StepRecord['waitingFor'],
  now: Date,
): StepRecord {
  const at = now.toISOString();
  const { waitingFor, waitingSince = at, ...rest } = step;
  if (wait === waitingFor) {
    return step;
  }
  const waitedMs = Math.max(0, now.getTime() - Date.parse(waitingSince));
  return {
    ...rest,
    ...(waitingFor && { resumedAt: at }),
    ...(pausesTimeout(step) && {
      windowWaitMs: (step.windowWaitMs ?? 0) + waitedMs,
    }),
    ...(wait && { waitingFor: wait, waitingSince: at }),
  };
}

/** Wakes after the delay or at the timeout, whichever is first. */
function waiting(
  step: StepRecord,
  delay: number,
  limits: StepLimits,
  now: Date,
): StepRecord {
  const wakeAt = Math.min(
    now.getTime() + delay,
    timesOutAt(step, limits)?.getTime() ?? Infinity,
  );
  return {
    ...step,
    state: 'Running',
    wakeAt: new Date(wakeAt).toISOString(),
  };
}

/** Ends a step outside an attempt, as skipped, aborted or errored. */
export function endStep(
  step: StepRecord,
  state: 'Skipped' | 'Aborted' | 'Errored',
  message: string,
  now: Date,
): StepRecord {
  return ended({ ...step, message }, state, now);
}

/**
 * Resets a finished step to run it again, because its input has changed. Its
 * condition is re-evaluated and its output is discarded. Only the attempt count
 * is kept.
 */
export function resetStep(step: StepRecord): StepRecord {
  const { index, id, uses, name, target, bundle, attempts } = step;
  return {
    index,
    id,
    uses,
    name,
    state: 'Pending',
    attempts,
    consecutiveErrors: 0,
    ...(target !== undefined && { target }),
    ...(bundle !== undefined && { bundle }),
  };
}

/**
 * Returns whether a step has reached its timeout, counted from its first
 * attempt.
 */
export function isTimedOut(
  step: StepRecord,
  limits: StepLimits,
  now: Date,
): boolean {
  const at = timesOutAt(step, limits);
  return at !== undefined && now >= at;
}

/**
 * Ends a step with a timeout error. If it was waiting for a sync window or a
 * paused rollout, the rollout has not failed, and is recorded as `pending`.
 */
export function timeOut(
  step: StepRecord,
  limits: StepLimits,
  now: Date,
): StepRecord {
  const last = step.message ? ` Last message: ${step.message}` : '';
  const isPending =
    CONTROLLER_STEPS.includes(step.uses) &&
    pausesTimeout(step) &&
    step.output?.rollout !== 'blocked';
  const advice =
    isPending && step.waitingFor === 'window'
      ? ' Retry when the sync window opens.'
      : '';
  return endStep(
    isPending
      ? { ...step, output: { ...step.output, rollout: 'pending' } }
      : step,
    'Errored',
    `The step timed out after ${formatDuration(
      limits.timeout ?? 0,
    )}.${advice}${last}`,
    now,
  );
}

function ended(
  step: StepRecord,
  state: StepRecord['state'],
  now: Date,
): StepRecord {
  const { wakeAt: _wakeAt, ...rest } = withWait(step, undefined, now);
  return { ...rest, state, finishedAt: now.toISOString() };
}

import { StepDefinition, StepRecord } from '../../model';
import { backoffDelay } from '../../lib/backoff';
import { STEPS_THAT_WAIT_FOR_MERGE } from './phase';
import { CONTROLLER_STEPS } from './superseding';

/** The retry and timeout limits of a step. */
export interface StepLimits {
  /** Number of consecutive errors after which the step fails. */
  errorThreshold: number;
  /** Milliseconds from its first attempt. Optional. Defaults to no timeout. */
  timeout?: number;
  /**
   * Whether the timeout excludes waits for a window or a paused rollout, as a
   * default one does.
   */
  excludesWindows?: boolean;
}

/**
 * Maximum number of attempts without a result. The step itself may be crashing
 * one replica after another.
 */
const MAX_LOST_ATTEMPTS = 10;

const BACKOFF = { initialMs: 1_000, maxMs: 60_000 };

/**
 * Returns a step's limits. They default to its runner's, then to one error and
 * no timeout.
 */
export function stepLimits(
  definition: Pick<StepDefinition, 'retry'> & { uses?: string },
  defaults: Partial<StepLimits> = {},
): StepLimits {
  const { timeout } = definition.retry;
  // A default timeout is paused during a freeze or a closed window. So is an explicit
  // timeout of a step that waits for a merge, so that a freeze does not use up the time for
  // the review.
  const excludesWindows =
    timeout === undefined
      ? defaults.timeout
      : STEPS_THAT_WAIT_FOR_MERGE.includes(definition.uses ?? '');
  return {
    errorThreshold:
      definition.retry.errorThreshold ?? defaults.errorThreshold ?? 1,
    timeout: timeout ?? defaults.timeout,
    ...(excludesWindows && { excludesWindows: true }),
  };
}

/**
 * Returns the retry delay in milliseconds. It starts at 1 s and doubles with
 * each consecutive error, up to a minute.
 */
export function retryDelay(consecutiveErrors: number): number {
  return backoffDelay(Math.max(0, consecutiveErrors - 1), BACKOFF);
}

/**
 * Whether the step's expected wait pauses a default timeout. A wait for a person
 * does so only during a deployment. In other steps, such as a wait for a review,
 * the timeout exists to limit that wait.
 */
export function pausesTimeout({
  uses = '',
  waitingFor,
}: Partial<Pick<StepRecord, 'uses' | 'waitingFor'>>): boolean {
  return (
    waitingFor === 'window' ||
    (waitingFor === 'person' && CONTROLLER_STEPS.includes(uses))
  );
}

/**
 * Returns when a step times out. Undefined if it has no timeout, has not
 * started, or an expected wait has paused its timeout.
 */
export function timesOutAt(
  step: Pick<StepRecord, 'startedAt' | 'waitingFor' | 'windowWaitMs'> & {
    uses?: string;
  },
  limits: StepLimits,
): Date | undefined {
  const { startedAt, windowWaitMs = 0 } = step;
  const { timeout, excludesWindows } = limits;
  const isPaused = excludesWindows && pausesTimeout(step);
  const excluded = excludesWindows ? windowWaitMs : 0;
  return startedAt === undefined || timeout === undefined || isPaused
    ? undefined
    : new Date(Date.parse(startedAt) + timeout + excluded);
}

/**
 * Returns an error message if too many attempts of a step ended without a
 * result, so that it must not start again.
 */
export function whyAbandoned(
  step: Pick<StepRecord, 'unanswered' | 'message'>,
): string | undefined {
  const { unanswered = 0, message } = step;
  const last = message ? ` Last message: ${message}` : '';
  return unanswered < MAX_LOST_ATTEMPTS
    ? undefined
    : `The step was started ${unanswered} times, and was interrupted each time: its process exited, or the backend could not query the database or git. The step may be the cause. See the backend log.${last}`;
}

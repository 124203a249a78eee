import { Outbounds } from '../../outbound';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** Dependencies of the steps that read or change their pipeline. */
export interface StepServices {
  access: PipelineAccess;
  topicRefusal: Outbounds['topicRefusal'];
}

/**
 * Fallback polling interval of waiting steps. Most changes wake them at once,
 * but some, such as catalog changes, do not.
 */
export const POLL_INTERVAL_MS = 60_000;

/** Default timeout of steps that wait for an external system. */
export const DEFAULT_WAIT_TIMEOUT_MS = 60 * 60 * 1000;

/** Returns the delay until the next poll, in milliseconds. */
export function nextPollDelay(now: Date, until: string | undefined): number {
  return until === undefined
    ? POLL_INTERVAL_MS
    : Math.min(
        POLL_INTERVAL_MS,
        Math.max(0, Date.parse(until) - now.getTime()),
      );
}

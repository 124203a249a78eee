export { isRetryable, whyNotRetryable } from './retryable';
export {
  type FailedAttempt,
  planRetry,
  type RetryPlan,
  WORK_DIR_FAILURE,
} from './planRetry';
export type { RunnerTraits } from './reusableSteps';

export { isRetryable, whyNotRetryable } from './retryable';

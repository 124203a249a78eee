import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/internal';
import { Push } from './send';

/** @throws Error if `maxAttempts` is reached. */
export function checkAttempts(push: Push, attempts: number) {
  const { maxAttempts } = push.context.config;
  if (maxAttempts !== undefined && attempts >= maxAttempts) {
    throw new Error(
      `Push to branch "${push.branch}" of ${repositoryName(
        push.repository.url,
      )} lost to a concurrent push ${maxAttempts} times. Retry later, or raise maxAttempts.`,
    );
  }
}

/** Exponential backoff with jitter, in milliseconds. */
export function delay(attempts: number): number {
  const maxMs = backoffDelay(attempts, { initialMs: 100, maxMs: 3_000 });
  return maxMs * (0.3 + 0.7 * Math.random());
}

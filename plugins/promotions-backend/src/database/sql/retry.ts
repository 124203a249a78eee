import { isLostRace, isUniqueViolation } from './errors';

/** A conflict rarely recurs, so the limit mainly stops a write that can never succeed. */
const MAX_ATTEMPTS = 10;

/**
 * Repeats a transaction that has lost to a concurrent one. Replicas that create
 * the same record hit a unique violation, and PostgreSQL aborts one transaction
 * of a deadlock.
 */
export async function retryOnConflict<Result>(
  transaction: () => Promise<Result>,
): Promise<Result> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await transaction();
    } catch (error) {
      const isRetryable = isUniqueViolation(error) || isLostRace(error);
      if (!isRetryable || attempt >= MAX_ATTEMPTS) {
        throw error;
      }
    }
  }
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { InputError } from '@backstage/errors';
import { setTimeout as sleep } from 'node:timers/promises';
import { LeaseLostError } from '../../database/Store';

const RETRY_MS = 500;

/**
 * Retries a write while the database is unavailable, because a step whose
 * result is lost would run again. Gives up when the work is halted.
 *
 * @param write - may have succeeded even if it throws
 * @throws LeaseLostError, InputError, or the last error once the work is halted
 */
export async function writeUntilStored<T>(
  write: () => Promise<T>,
  { halt, logger }: { halt: AbortSignal; logger: LoggerService },
): Promise<T> {
  for (;;) {
    try {
      return await write();
    } catch (error) {
      const isFinal =
        error instanceof LeaseLostError || error instanceof InputError;
      if (isFinal || halt.aborted) {
        throw error;
      }
      logger.warn('Failed to store a step result; retrying', error as Error);
      await sleep(RETRY_MS, undefined, { signal: halt }).catch(() => undefined);
      if (halt.aborted) {
        throw error;
      }
    }
  }
}

import {
  isTerminal,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { isAccessDeniedError, isDeclinedPush } from '../git/remote';

/** Attempts that have sent a push which the server did not refuse. */
export const writingAttempts = new WeakSet<StepContext<unknown>>();

/** Attempts that have seen a branch without the step's commits. */
export const unpublishedAttempts = new WeakSet<StepContext<unknown>>();

/** Whether the server refused a request, which then changed nothing. */
export function isRejection(error: unknown): boolean {
  const cause = isTerminal(error) ? (error as Error).cause : error;
  return isAccessDeniedError(cause) || isDeclinedPush(cause);
}

/**
 * Reports that a failed step has written nothing, unless one of its pushes may
 * have landed. The server, a grant or a guard can refuse a push.
 */
export function reportingUnwritten<C extends StepContext<unknown>, R>(
  run: (context: C) => Promise<R>,
) {
  // The last attempt of each step, if none so far has written.
  const unwritten = new Cache<number>();
  return async (context: C) => {
    const { attempt, idempotencyKey: key } = context;
    const isUntouched = () =>
      (attempt === (unwritten.get(key) ?? 0) + 1 ||
        unpublishedAttempts.has(context)) &&
      !writingAttempts.has(context);
    try {
      return await run(context);
    } catch (error) {
      if (!isTerminal(error) || !isUntouched()) {
        throw error;
      }
      const { message } = error as Error;
      return { status: 'Errored' as const, message, terminal: true, left: [] };
    } finally {
      if (isUntouched()) {
        unwritten.set(key, attempt);
      }
    }
  };
}

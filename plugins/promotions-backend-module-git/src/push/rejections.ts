import {
  isTerminal,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { Cache } from '@promotions/backstage-plugin-promotions-node/engine';
import { GitError } from '../git/Git';
import { isAccessDeniedError } from '../git/remote';

/** Attempts that have sent a push without learning its outcome. */
export const uncertainAttempts = new WeakSet<StepContext<unknown>>();

/** Whether the server refused a request, which then changed nothing. */
export function isRejection(error: unknown): boolean {
  const cause = isTerminal(error) ? (error as Error).cause : error;
  return (
    isAccessDeniedError(cause) ||
    (cause instanceof GitError && /\[remote rejected\]/.test(cause.stderr))
  );
}

/**
 * Reports that a rejected push has written nothing, unless an earlier push of
 * the step may have landed.
 */
export function reportingRejections<
  C extends StepContext<unknown>,
  R extends { status: string },
>(run: (context: C) => Promise<R>) {
  // The last attempt of each step, if all so far have only waited or restarted.
  const harmless = new Cache<number>();
  return async (context: C) => {
    const { attempt, idempotencyKey: key } = context;
    const isUntouched = () =>
      attempt === (harmless.get(key) ?? 0) + 1 &&
      !uncertainAttempts.has(context);
    try {
      const result = await run(context);
      if (result.status === 'Running' && isUntouched()) {
        harmless.set(key, attempt);
      }
      return result;
    } catch (error) {
      if (!isTerminal(error) || !isRejection(error) || !isUntouched()) {
        throw error;
      }
      const { message } = error as Error;
      return { status: 'Errored' as const, message, terminal: true, left: [] };
    }
  };
}

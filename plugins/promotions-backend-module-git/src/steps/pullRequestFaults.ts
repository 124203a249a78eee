import {
  ForgeBusyError,
  isTerminal,
  StepContext,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import {
  forgeStatusOf,
  hostFailureOf,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isAccessDeniedError, isOutage } from '../git/remote';
import { ageOf, nextPollDelay } from './forgeLag';
import { hasOwnThreshold, MAX_OUTAGE_MS } from './outages';

/** How long after its start a step assumes that a refusal is temporary. */
const GRACE_MS = 10_000;

/**
 * Keeps a temporary fault of the forge from ending the step, which would close
 * its pull request.
 *
 * @param options - `exists` returns whether the pull request is known to exist,
 * which rules out a wrong URL or number
 */
export async function surviveForgeFaults<T extends Record<string, unknown>>(
  context: StepContext<unknown>,
  options: { exists(): boolean; intervalMs: number },
  run: () => Promise<StepResult<T>>,
): Promise<StepResult<T>> {
  try {
    return await run();
  } catch (error) {
    context.signal.throwIfAborted();
    const { message } = error as Error;
    if (error instanceof ForgeBusyError) {
      return { status: 'Running', message, retryAfterMs: error.retryAfterMs };
    }
    if (!isTerminal(error) && options.exists()) {
      return { status: 'Running', message, retryAfterMs: options.intervalMs };
    }
    // Wait out an outage instead of counting errors: opening a pull request takes
    // several requests, and each of them can fail.
    if (
      isForgeOutage(error) &&
      ageOf(context) < MAX_OUTAGE_MS &&
      !hasOwnThreshold(context)
    ) {
      const retryAfterMs = nextPollDelay(context, options.intervalMs);
      return { status: 'Running', message, retryAfterMs };
    }
    if (
      forgeStatusOf(error) === 401 ||
      (isAccessDenied(error) && (options.exists() || ageOf(context) < GRACE_MS))
    ) {
      // Rethrow it as a non-terminal error, so that the step is retried until it
      // reaches its error threshold.
      throw new Error(message);
    }
    throw error;
  }
}

function isForgeOutage(error: unknown): boolean {
  return (
    !isTerminal(error) &&
    (isOutage(error) ||
      (forgeStatusOf(error) ?? 0) >= 500 ||
      hostFailureOf(error) === 'noResponse')
  );
}

/** A forge can also deny access to a token that it has only just issued. */
function isAccessDenied(error: unknown): boolean {
  return (
    isAccessDeniedError((error as Error).cause) ||
    [403, 404].includes(forgeStatusOf(error) ?? 0)
  );
}

/** Whether this step or an earlier one has seen the pull request. */
export function wasSeen(
  { lastOutput, state }: StepContext<unknown>,
  number: number,
): boolean {
  return [lastOutput, ...Object.values(state)].some(
    output => output?.number === number && Boolean(output.url),
  );
}

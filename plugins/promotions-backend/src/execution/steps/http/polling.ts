import { formatDuration } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  OutboundResponse,
  StepContext,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { statusText } from '../../../lib/httpMessages';
import { isExpected } from '../../../lib/httpResponse';

export type HttpResult = StepResult<Record<string, z.core.util.JSONType>>;

type Context = StepContext<{ every: number; expect?: number | number[] }>;

/** Time after which consecutive errors no longer count as temporary. */
const MAX_OUTAGE_MS = 10 * 60_000;

/** Whether the step repeats its request until one of its expressions is true. */
export function isPolling(config: {
  successExpression?: unknown;
  failureExpression?: unknown;
}): boolean {
  return Boolean(config.successExpression && config.failureExpression);
}

/**
 * Returns the result of one poll. An expression that is true decides, whatever
 * the status. Otherwise a temporary error does not end the step.
 *
 * @param evaluate - evaluates the expressions and checks the status
 */
export function pollResult(
  context: Context,
  response: OutboundResponse,
  evaluate: () => HttpResult,
): HttpResult {
  const returned = `The server returned ${statusText(response.status)}`;
  const retryAfterMs = Number(response.headers['retry-after']) * 1000 || 0;
  const isTemporary = isTemporaryError(response);
  let result: HttpResult;
  try {
    result = evaluate();
  } catch (error) {
    if (isTemporary) {
      return keepPolling(context, `${returned}.`, retryAfterMs);
    }
    if (!isExpected(response.status, context.config.expect)) {
      return { status: 'Errored', message: `${returned}.` };
    }
    if (
      /^\s*<(!doctype|html)/i.test(response.body) ||
      /html/i.test(response.headers['content-type'] ?? '')
    ) {
      return keepPolling(context, `${returned} with an HTML page.`);
    }
    throw error;
  }
  if (
    result.status === 'Succeeded' ||
    ('terminal' in result && result.terminal)
  ) {
    return result;
  }
  // An error that `expect` lists is an ordinary response.
  const isListed = [context.config.expect].flat().includes(response.status);
  if (isTemporary && !isListed) {
    return keepPolling(context, `${returned}.`, retryAfterMs);
  }
  if (result.status === 'Running') {
    return context.lastOutput?.failingSince
      ? { ...result, output: {} }
      : result;
  }
  // An unexpected status says nothing about the job. A retry relies on that.
  return context.task ? result : { ...result, status: 'Errored' };
}

/** Continues after a temporary error, unless the errors have lasted too long. */
export function keepPolling(
  { config, lastOutput, now, logger }: Context,
  cause: string,
  retryAfterMs = 0,
): HttpResult {
  const sentence = cause.replace(/\.?$/, '.');
  const failingSince = String(lastOutput?.failingSince ?? now().toISOString());
  const remainingMs =
    Date.parse(failingSince) + MAX_OUTAGE_MS - now().getTime();
  if (remainingMs <= 0) {
    const message = `Polling failed for ${formatDuration(
      MAX_OUTAGE_MS,
    )}. ${sentence}`;
    return { status: 'Errored', message, output: {}, terminal: true };
  }
  if (!lastOutput?.failingSince) {
    logger.warn(sentence);
  }
  return {
    status: 'Running',
    message: `${sentence} Polling continues.`,
    output: { failingSince },
    retryAfterMs: Math.max(config.every, Math.min(retryAfterMs, remainingMs)),
  };
}

/** GitHub also reports a rate limit with 403. */
function isTemporaryError({ status, headers }: OutboundResponse): boolean {
  const isRateLimited =
    headers['retry-after'] !== undefined ||
    headers['x-ratelimit-remaining'] === '0';
  return (
    status >= 500 ||
    status === 408 ||
    status === 429 ||
    (status === 403 && isRateLimited)
  );
}

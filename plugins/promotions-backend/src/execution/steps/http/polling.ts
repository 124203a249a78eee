import { formatDuration } from '@promotions/backstage-plugin-promotions-common';
import {
  OutboundResponse,
  StepContext,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { statusText } from '../../../lib/httpMessages';
import { isExpected } from '../../../lib/httpResponse';

export type HttpResult = StepResult<Record<string, z.core.util.JSONType>>;

type Failure = Exclude<HttpResult, { status: 'Running' }>;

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
 * Returns the result of one poll in a promotion. The expressions decide if they
 * can, whatever the status. Otherwise a temporary error does not end the step.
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
  const isOrdinary =
    !isTemporary && isExpected(response.status, context.config.expect);
  let result: HttpResult;
  try {
    result = evaluate();
  } catch (error) {
    const isHtml =
      /^\s*<(!doctype|html)/i.test(response.body) ||
      /html/i.test(response.headers['content-type'] ?? '');
    if (isOrdinary && isHtml) {
      const message = `${returned} with an HTML page.`;
      return keepPolling(context, { status: 'Errored', message });
    }
    if (isOrdinary) {
      throw error;
    }
    result = { status: 'Errored', message: `${returned}.` };
  }
  if (result.status === 'Succeeded') {
    return result;
  }
  if (result.status === 'Running') {
    return {
      ...result,
      ...(isTemporary && waitAfter(context, `${returned}.`, retryAfterMs)),
      ...(context.lastOutput?.failingSince !== undefined && { output: {} }),
    };
  }
  if (result.terminal) {
    // Set `jobFailed` only for an expected status. An error response can fail
    // the step, but does not show that the remote job has failed.
    return isOrdinary
      ? { ...result, output: { ...result.output, jobFailed: true } }
      : result;
  }
  return isTemporary
    ? keepPolling(context, { ...result, message: `${returned}.` }, retryAfterMs)
    : result;
}

/**
 * Continues after a temporary error. Once the errors have lasted too long, the
 * failure is not terminal, so that a step with an `errorThreshold` continues.
 */
export function keepPolling(
  context: Context,
  { status, message = '' }: Failure,
  retryAfterMs = 0,
): HttpResult {
  const { lastOutput, now, logger } = context;
  const cause = message.replace(/\.?$/, '.');
  const failingSince = String(lastOutput?.failingSince ?? now().toISOString());
  if (now().getTime() - Date.parse(failingSince) >= MAX_OUTAGE_MS) {
    const limit = formatDuration(MAX_OUTAGE_MS);
    return { status, message: `Polling failed for ${limit}. ${cause}` };
  }
  if (!lastOutput?.failingSince) {
    logger.warn(cause);
  }
  return {
    status: 'Running',
    output: { failingSince },
    ...waitAfter(context, cause, retryAfterMs),
  };
}

function waitAfter({ config }: Context, cause: string, retryAfterMs: number) {
  return {
    message: `${cause} Polling continues.`,
    retryAfterMs: Math.max(config.every, Math.min(retryAfterMs, MAX_OUTAGE_MS)),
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

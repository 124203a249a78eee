import {
  evaluateExpression,
  stringifyExactJson,
  toLongNumber,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  durationField,
  isTerminal,
  OutboundResponse,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { redactUrl } from '../../../outbound/urls';
import {
  responseVariables,
  evaluateBoolean,
  evaluateOnResponse,
  expectField,
  headersField,
  isExpected,
  responseExpression,
  urlField,
} from '../../../lib/httpResponse';
import {
  describeUnexpectedStatus,
  describeFailure,
  describeMismatch,
} from '../../../lib/httpMessages';
import {
  flattenLongNumbers,
  restoreLongNumbers,
} from '../../../lib/longNumbers';
import { secretSafeFetch } from '../../../lib/secretSafeFetch';
import { messageOf } from '../../../lib/messageOf';
import { HttpResult, isPolling, keepPolling, pollResult } from './polling';

/**
 * Duration limits. Shorter ones overload the server; much longer ones overflow
 * timers.
 */
const MIN_DURATION_MS = 1_000;
const MAX_DURATION_MS = 24 * 60 * 60 * 1000;

const duration = (description: string, fallback: string) =>
  durationField(description, {
    shortest: MIN_DURATION_MS,
    longest: MAX_DURATION_MS,
  }).prefault(fallback);

const queryValue = z.union([z.string(), z.number(), z.boolean()]);

const config = z
  .strictObject({
    url: urlField,
    method: z
      .enum(['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE'])
      .default('GET')
      .describe('HTTP method'),
    query: z
      .record(z.string(), z.union([queryValue, z.array(queryValue)]))
      .default({})
      .describe(
        'Query parameters, which are encoded and appended to the URL. A list repeats the parameter',
      ),
    headers: headersField,
    body: z
      .string()
      .optional()
      .describe('Request body as text. Cannot be combined with `json`'),
    json: z
      .json()
      .optional()
      .describe('Request body, sent as JSON. Cannot be combined with `body`'),
    expect: expectField,
    successExpression: responseExpression
      .optional()
      .describe(
        'CEL expression over `response` that must be true for the step to succeed',
      ),
    failureExpression: responseExpression
      .optional()
      .describe(
        'CEL expression over `response`. If true, the step fails without retrying. Evaluated first',
      ),
    timeout: duration('Timeout of each request.', '10s'),
    every: duration(
      'Polling interval, used if both expressions are set and neither is true. In a promotion, polling continues for 10 minutes after a connection error, a rate limit, a 5xx status or an HTML page. It continues until `retry.timeout` if both expressions are false and `expect` allows the status, or if `retry.errorThreshold` is above 1.',
      '10s',
    ),
    outputs: z
      .record(z.string(), responseExpression)
      .default({})
      .describe(
        'Map of output names to CEL expressions over `response`. The output `status` is always set. The output `value` is shown as the value of a measurement, and `jobUrl` as a link',
      ),
  })
  .superRefine(({ body, json, outputs }, context) => {
    if (body !== undefined && json !== undefined) {
      const message = '`body` and `json` are mutually exclusive. Remove one.';
      context.addIssue({ code: 'custom', path: ['json'], message });
    }
    if (Object.hasOwn(outputs, 'status')) {
      const message = 'The output `status` is always available. Remove it.';
      context.addIssue({
        code: 'custom',
        path: ['outputs', 'status'],
        message,
      });
    }
  });

type HttpConfig = z.output<typeof config>;

/** Default timeout of the step, including all polling. */
const DEFAULT_TIMEOUT_MS = 60 * 60 * 1000;

/** Shorter than the time that the worker gives a step to stop. */
const WRITE_GRACE_MS = 4_000;

/**
 * `http`: sends an HTTP request. Every attempt carries the same
 * `Idempotency-Key`, so that the server can deduplicate retries, and the trace
 * context of the promotion or task.
 */
export const httpRunner = createStepRunner({
  uses: 'http',
  description: 'Sends an HTTP request and checks the response',
  writes: ({ method = 'GET' }) => {
    if (method === 'GET' || method === 'HEAD') {
      return 'nothing';
    }
    // The method can be an expression.
    return /^(POST|PUT|PATCH|DELETE)$/.test(String(method))
      ? 'resources'
      : undefined;
  },
  pollsJob: isPolling,
  secretFields: ['url', 'query', 'headers', 'body', 'json'],
  schema: { config, output: z.record(z.string(), z.json()) },
  defaults: { timeout: DEFAULT_TIMEOUT_MS },
  needs: ({ url }) => ({ urls: [url] }),
  async run(context) {
    const { config: options, logger, outbound, signal } = context;
    // The URL appears only in the log, because every viewer can read the step's
    // message.
    const url = redactUrl(context.withoutSecrets(options.url));
    const request = `${options.method} ${url}`;
    const send = secretSafeFetch(outbound, context.withoutSecrets);
    // Only a promotion keeps polling through temporary errors. In a task, an
    // error is the test's result, and waiting would delay a rollback.
    const polls = isPolling(options) && !context.task;
    const isRead = options.method === 'GET' || options.method === 'HEAD';
    let response: OutboundResponse;
    try {
      response = await send(urlOf(options), {
        method: options.method,
        headers: headersOf(context),
        body:
          options.json === undefined
            ? options.body
            : stringifyExactJson(restoreLongNumbers(options).json),
        signal: isRead ? signal : delayed(signal),
        timeoutMs: options.timeout,
      });
    } catch (error) {
      logger.warn(`${request} failed`);
      if (!polls || isTerminal(error) || signal.aborted) {
        throw error;
      }
      const message = messageOf(error);
      return keepPolling(context, { status: 'Errored', message });
    }
    const result = polls
      ? pollResult(context, response, () => resultOf(options, response))
      : resultOf(options, response);
    if (result.status !== 'Running') {
      logger.info(`${request} returned ${response.status}`);
    }
    return result;
  },
});

/**
 * Returns a signal that aborts a little later. A request that starts a job can
 * then still receive its response, so that the job is recorded.
 */
function delayed(signal: AbortSignal): AbortSignal {
  const controller = new AbortController();
  const abort = () => controller.abort(signal.reason);
  signal.throwIfAborted();
  signal.addEventListener('abort', () =>
    setTimeout(abort, WRITE_GRACE_MS).unref(),
  );
  return controller.signal;
}

/** Leaves the URL's own query as written. */
function urlOf({ url, query }: HttpConfig): string {
  const added = Object.entries(query).flatMap(([name, values]) =>
    [values]
      .flat()
      .map(value => `${encodeURIComponent(name)}=${encodeURIComponent(value)}`),
  );
  if (added.length === 0) {
    return url;
  }
  const [base] = url.split('#');
  return `${base}${base.includes('?') ? '&' : '?'}${added.join('&')}`;
}

function headersOf({
  config: { headers, json },
  idempotencyKey,
  trace,
}: StepContext<HttpConfig>): Record<string, string> {
  const explicit = new Set(
    Object.keys(headers).map(name => name.toLowerCase()),
  );
  const defaultHeader = (name: string, value: string | undefined) =>
    explicit.has(name) || value === undefined ? {} : { [name]: value };
  return {
    ...defaultHeader('idempotency-key', idempotencyKey),
    ...defaultHeader('traceparent', trace?.traceparent),
    // `tracestate` is only valid with the matching `traceparent`.
    ...(!explicit.has('traceparent') &&
      defaultHeader('tracestate', trace?.tracestate)),
    ...(json !== undefined &&
      defaultHeader('content-type', 'application/json')),
    ...headers,
  };
}

function resultOf(options: HttpConfig, response: OutboundResponse): HttpResult {
  const { successExpression, failureExpression, expect } = options;
  const context = responseVariables(response);
  const failed = (message: string) => ({
    status: 'Failed' as const,
    message,
    ...measuredValue(options, context),
  });
  if (failureExpression && evaluateBoolean(failureExpression, context)) {
    const message = `The server ${describeFailure(
      failureExpression,
      response,
    )}.`;
    return { ...failed(message), terminal: true };
  }
  // A `successExpression` can accept any status, such as 404 after a deletion.
  const byStatus = expect !== undefined || !successExpression;
  if (byStatus && !isExpected(response.status, expect)) {
    const summary = describeUnexpectedStatus(response.status, expect);
    return failed(`The server ${summary}.`);
  }
  if (!successExpression || evaluateBoolean(successExpression, context)) {
    return {
      status: 'Succeeded',
      message: `The server returned ${response.status}.`,
      output: outputOf(options, response),
    };
  }
  const waits = failureExpression !== undefined;
  const summary = describeMismatch(successExpression, response, { waits });
  const message = `The server ${summary}.`;
  return waits
    ? { status: 'Running', message, retryAfterMs: options.every }
    : failed(message);
}

/** A failed measurement reports its value too, if the response has one. */
function measuredValue(
  { outputs }: HttpConfig,
  context: Record<string, unknown>,
) {
  try {
    return outputs.value === undefined
      ? {}
      : {
          output: {
            value: evaluateExpression(
              outputs.value,
              context,
            ) as z.core.util.JSONType,
          },
        };
  } catch {
    return {};
  }
}

function outputOf({ outputs }: HttpConfig, response: OutboundResponse) {
  const context = responseVariables(response, toLongNumber);
  const named = Object.entries(outputs).map(([name, expression]) => [
    name,
    evaluateOnResponse(expression, context),
  ]);
  return flattenLongNumbers({
    ...Object.fromEntries(named),
    status: response.status,
  });
}

import { evaluateExpression } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  createStepRunner,
  OutboundResponse,
  StepContext,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { shownUrl } from '../../../outbound/urls';
import { durationField } from '../../../lib/durationField';
import {
  answerContext,
  decide,
  expectField,
  headersField,
  isExpected,
  responseExpression,
  urlField,
} from '../../../lib/httpAnswer';
import { answeredInstead, answeredTo, wantedBy } from '../../../lib/httpWords';
import { secretSafeFetch } from '../../../lib/secretSafeFetch';

/**
 * Duration limits. Shorter ones overload the server; much longer ones overflow
 * timers.
 */
const SHORTEST_MS = 1_000;
const LONGEST_MS = 24 * 60 * 60 * 1000;

const duration = (description: string, fallback: string) =>
  durationField(description, {
    shortest: SHORTEST_MS,
    longest: LONGEST_MS,
  }).prefault(fallback);

const config = z
  .strictObject({
    url: urlField,
    method: z
      .enum(['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE'])
      .default('GET')
      .describe('HTTP method'),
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
      'Polling interval, used if both expressions are set and neither is true.',
      '10s',
    ),
    outputs: z
      .record(z.string(), responseExpression)
      .default({})
      .describe(
        'Map of output names to CEL expressions over `response`. The output `status` is always set',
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

/**
 * `http`: sends an HTTP request. Every attempt carries the same
 * `Idempotency-Key`, so that the server can deduplicate retries, and the trace
 * context of the promotion or task.
 */
export const httpRunner = createStepRunner({
  uses: 'http',
  description: 'Sends an HTTP request and checks the response',
  secretFields: ['url', 'headers', 'body', 'json'],
  schema: { config, output: z.record(z.string(), z.json()) },
  defaults: { timeout: DEFAULT_TIMEOUT_MS },
  needs: ({ url }) => ({ urls: [url] }),
  async run(context) {
    const { config: asked, logger, outbound, signal } = context;
    // The URL appears only in the log, because every viewer can read the step's
    // message.
    const url = shownUrl(context.withoutSecrets(asked.url));
    const request = `${asked.method} ${url}`;
    const send = secretSafeFetch(outbound, context.withoutSecrets);
    const response = await send(asked.url, {
      method: asked.method,
      headers: headersOf(context),
      body: asked.json === undefined ? asked.body : JSON.stringify(asked.json),
      signal,
      timeoutMs: asked.timeout,
    }).catch(error => {
      logger.warn(`${request} failed`);
      throw error;
    });
    const result = resultOf(asked, response);
    if (result.status !== 'Running') {
      logger.info(`${request} returned ${response.status}`);
    }
    return result;
  },
});

function headersOf({
  config: { headers, json },
  idempotencyKey,
  trace,
}: StepContext<HttpConfig>): Record<string, string> {
  const given = new Set(Object.keys(headers).map(name => name.toLowerCase()));
  const unlessGiven = (name: string, value: string | undefined) =>
    given.has(name) || value === undefined ? {} : { [name]: value };
  return {
    ...unlessGiven('idempotency-key', idempotencyKey),
    ...unlessGiven('traceparent', trace?.traceparent),
    // `tracestate` is only valid with the matching `traceparent`.
    ...(!given.has('traceparent') &&
      unlessGiven('tracestate', trace?.tracestate)),
    ...(json !== undefined && unlessGiven('content-type', 'application/json')),
    ...headers,
  };
}

function resultOf(
  asked: HttpConfig,
  response: OutboundResponse,
): StepResult<Record<string, z.core.util.JSONType>> {
  const { successExpression, failureExpression, expect } = asked;
  const context = answerContext(response);
  if (failureExpression && decide(failureExpression, context)) {
    const answered = answeredTo(failureExpression, response);
    const message = `The server reported a failure: it ${answered}.`;
    return { status: 'Failed', terminal: true, message };
  }
  // Check the status if `expect` is set or there are no expressions.
  const byStatus =
    expect !== undefined || (!successExpression && !failureExpression);
  if (byStatus && !isExpected(response.status, expect)) {
    const answered = answeredInstead(response.status, expect);
    const message = `The server ${answered}.`;
    return { status: 'Failed', message };
  }
  if (!successExpression || decide(successExpression, context)) {
    return {
      status: 'Succeeded',
      message: `The server returned ${response.status}.`,
      output: outputOf(asked, response.status, context),
    };
  }
  const waits = failureExpression !== undefined;
  const answered = answeredTo(successExpression, response);
  const wanted = wantedBy(successExpression, { waits });
  const message = `The server ${answered}. ${wanted}.`;
  return waits
    ? { status: 'Running', message, retryAfterMs: asked.every }
    : { status: 'Failed', message };
}

function outputOf(
  { outputs }: HttpConfig,
  status: number,
  context: Record<string, unknown>,
) {
  const named = Object.entries(outputs).map(([name, expression]) => [
    name,
    evaluateExpression(expression, context),
  ]);
  return { ...Object.fromEntries(named), status };
}

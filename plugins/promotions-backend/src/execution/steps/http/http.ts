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
 * Shorter than a second hammers on who is asked, longer than a day is more
 * than timers can count.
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
    body: z.string().optional().describe('Text to send'),
    json: z.json().optional().describe('Value to send as JSON'),
    expect: expectField,
    successExpression: responseExpression
      .optional()
      .describe(
        'CEL expression over `response`. If it is true, the step succeeds',
      ),
    failureExpression: responseExpression
      .optional()
      .describe(
        'CEL expression over `response`. If it is true, the step fails',
      ),
    timeout: duration('Time limit for one answer.', '10s'),
    every: duration(
      'With both expressions: interval between requests while neither is true.',
      '10s',
    ),
    outputs: z
      .record(z.string(), responseExpression)
      .default({})
      .describe('Outputs by name, as CEL expressions over `response`'),
  })
  .superRefine(({ body, json, outputs }, context) => {
    if (body !== undefined && json !== undefined) {
      const message =
        '`body` and `json` cannot be used together. Remove one of the two.';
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

/** Nobody waits longer for another system, unless the document says so. */
const DEFAULT_TIMEOUT_MS = 60 * 60 * 1000;

/**
 * `http`: calls another system. Every attempt carries the same
 * `Idempotency-Key`, so that a system that heeds it does once what it is asked
 * several times, and the trace that the promotion or task belongs to.
 */
export const httpRunner = createStepRunner({
  uses: 'http',
  description: 'Sends an HTTP request and checks the answer',
  secretFields: ['url', 'headers', 'body', 'json'],
  schema: { config, output: z.record(z.string(), z.json()) },
  defaults: { timeout: DEFAULT_TIMEOUT_MS },
  needs: ({ url }) => ({ urls: [url] }),
  async run(context) {
    const { config: asked, logger, outbound, signal } = context;
    // Only the log says where: what the step tells is for everybody.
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
      logger.info(`${request} answered ${response.status}`);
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
    // It belongs to the other one.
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
    const message = `The other system reports a failure: it ${answered}.`;
    return { status: 'Failed', terminal: true, message };
  }
  // Expressions say what is good; without any, and beside them, the status.
  const byStatus =
    expect !== undefined || (!successExpression && !failureExpression);
  if (byStatus && !isExpected(response.status, expect)) {
    const answered = answeredInstead(response.status, expect);
    const message = `The other system ${answered}.`;
    return { status: 'Failed', message };
  }
  if (!successExpression || decide(successExpression, context)) {
    return {
      status: 'Succeeded',
      message: `The other system answered ${response.status}.`,
      output: outputOf(asked, response.status, context),
    };
  }
  const waits = failureExpression !== undefined;
  const answered = answeredTo(successExpression, response);
  const wanted = wantedBy(successExpression, { waits });
  const message = `The other system ${answered}. ${wanted}.`;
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

import {
  checkExpression,
  evaluateExpression,
  ExpressionError,
  ExpressionScope,
  findMissingField,
  parseExactJson,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { OutboundResponse } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

/** Shared by the steps and condition sources that send HTTP requests. */

export const urlField = z
  .string()
  .regex(/^https?:\/\/./i, {
    error: 'Use a URL that starts with https:// or http://.',
  })
  .describe('Request URL');

export const headersField = z
  .record(z.string(), z.string())
  .default({})
  .describe('Request headers');

const status = z.int().min(100).max(599);

export const expectField = z
  .union([status, z.array(status).min(1)])
  .optional()
  .describe('Expected status code, or a list of them. Defaults to 200–299');

/** Schema of a CEL expression, validated against the scope. */
export function expressionField(scope: ExpressionScope) {
  return z.string().superRefine((value, context) => {
    try {
      checkExpression(value, scope);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      context.addIssue({ code: 'custom', message });
    }
  });
}

/** An expression over `response`: `status`, `headers` and `body`. */
export const responseExpression = expressionField({ variables: ['response'] });

/**
 * Returns the `response` variable for expressions, with a JSON body parsed.
 *
 * @param keep - see `parseExactJson`
 */
export function responseVariables(
  response: OutboundResponse,
  keep?: (literal: string) => unknown,
): Record<string, unknown> {
  return { response: { ...response, body: bodyOf(response, keep) } };
}

/** Names of headers and fields that may contain credentials. */
export const SECRET_NAME =
  /auth|cookie|credential|csrf|xsrf|key|nonce|pass(code|phrase|wd|word)|pwd|secret|session|signature|token|(?<![a-z])(pin|t?otp)(?![a-z])/i;

/**
 * Returns the response to store and display, without headers that may contain
 * secrets.
 */
export function storableResponse(
  response: OutboundResponse,
): Record<string, unknown> {
  return {
    status: response.status,
    headers: Object.fromEntries(
      Object.entries(response.headers).filter(
        ([name]) => !SECRET_NAME.test(name),
      ),
    ),
    body: bodyOf(response),
  };
}

/** Like `evaluateExpression`, but explains how to allow for a missing field. */
export function evaluateOnResponse(
  expression: string,
  context: Record<string, unknown>,
): unknown {
  try {
    return evaluateExpression(expression, context);
  } catch (error) {
    const { message, cause } = error as Error;
    const field = findMissingField(cause)?.match(/^\w+$/)?.[0];
    const path =
      field && expression.match(`\\bresponse[\\w.[\\]]*?\\.${field}\\b`)?.[0];
    throw path
      ? new ExpressionError(
          `${message} If the response can omit it, test \`has(${path})\` first.`,
        )
      : error;
  }
}

/** @throws ExpressionError, or Error if the result is not a boolean */
export function evaluateBoolean(
  expression: string,
  context: Record<string, unknown>,
): boolean {
  const result = evaluateOnResponse(expression, context);
  if (typeof result !== 'boolean') {
    throw new Error(
      `The expression \`${expression}\` must return a boolean, but returned ${
        JSON.stringify(result)?.slice(0, 100) ?? 'nothing'
      }.`,
    );
  }
  return result;
}

export function isExpected(
  actual: number,
  expected: number | number[] | undefined,
): boolean {
  return expected === undefined
    ? actual >= 200 && actual < 300
    : [expected].flat().includes(actual);
}

/**
 * Also parses JSON without a JSON content type, which many servers omit.
 * Invalid JSON stays text.
 */
function bodyOf(
  { headers, body }: OutboundResponse,
  keep?: (literal: string) => unknown,
): unknown {
  const isJson = /[/+]json\b/i.test(headers['content-type'] ?? '');
  if (!isJson && !/^\s*[[{]/.test(body)) {
    return body;
  }
  try {
    return parseExactJson(body, keep);
  } catch {
    return body;
  }
}

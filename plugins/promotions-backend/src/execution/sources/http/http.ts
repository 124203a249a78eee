import {
  FREIGHT_FIELDS,
  sourceVariables,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  createConditionSource,
} from '@promotions/backstage-plugin-promotions-node';
import { Diagnosing } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { redactUrl } from '../../../outbound/urls';
import {
  responseVariables,
  storableResponse,
  evaluateBoolean,
  expectField,
  expressionField,
  headersField,
  isExpected,
  urlField,
} from '../../../lib/httpResponse';
import {
  describeUnexpectedStatus,
  describeResponse,
  freightValues,
  describeExpectation,
} from '../../../lib/httpMessages';

/** Upper bound only. The watch enforces its own timeout through the signal. */
const MAX_TIMEOUT_MS = 5 * 60 * 1000;

const source = createConditionSource({
  uses: 'http',
  description:
    'Sends an HTTP request and checks the status or body of the response',
  schema: z.strictObject({
    url: urlField,
    method: z.enum(['GET', 'HEAD']).default('GET').describe('HTTP method'),
    headers: headersField,
    expect: expectField,
    expression: expressionField({
      variables: ['response', 'freight', 'stage', 'target'],
      members: { freight: FREIGHT_FIELDS },
    })
      .optional()
      .describe(
        'CEL expression over `response`, `freight`, `stage` and `target` that must also be true',
      ),
  }),
  secretFields: ['url', 'headers'],
  needs: ({ url }) => ({ urls: [url] }),
  async probe(context): Promise<ConditionReport> {
    const { config, logger, outbound, signal } = context;
    const { url, method, headers, expect, expression } = config;
    const response = await outbound
      .fetch(url, { method, headers, signal, timeoutMs: MAX_TIMEOUT_MS })
      .catch(error => {
        logger.debug(`${method} ${redactUrl(url)} failed`);
        throw error;
      });
    // The URL is reported separately from the message, because some readers may
    // not see it.
    const details = { url, response: storableResponse(response) };
    // Without `expect`, an expression decides for every status.
    const byStatus = expect !== undefined || expression === undefined;
    if (byStatus && !isExpected(response.status, expect)) {
      return {
        status: 'False',
        reason: 'UnexpectedStatus',
        message: `The check ${describeUnexpectedStatus(
          response.status,
          expect,
        )}.`,
        ...details,
      };
    }
    if (expression !== undefined) {
      const variables = sourceVariables(context);
      if (
        !evaluateBoolean(expression, {
          ...variables,
          ...responseVariables(response),
        })
      ) {
        const summary = describeResponse(expression, response);
        const values = freightValues(expression, variables.freight);
        return {
          status: 'False',
          reason: 'ExpressionFalse',
          message: values
            ? `The check ${summary}; ${values}.`
            : `The check ${summary}. ${describeExpectation(expression)}.`,
          ...details,
        };
      }
    }
    return {
      status: 'True',
      reason: 'AsExpected',
      message: `The check returned ${response.status}.`,
      ...details,
    };
  },
});

/**
 * `http`: the condition is `True` if the URL responds as expected, `False` if
 * it responds otherwise, and `Unknown` if it does not respond.
 */
export const httpConditionSource: typeof source & Diagnosing = {
  ...source,
  diagnose: failure =>
    failure === 'noResponse' ? { health: 'noResponse' } : undefined,
};

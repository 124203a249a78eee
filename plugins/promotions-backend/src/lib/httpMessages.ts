import { STATUS_CODES } from 'node:http';
import {
  Comparison,
  comparisonsOf,
  formatList,
  pathsOf,
  thresholdsOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { OutboundResponse } from '@promotions/backstage-plugin-promotions-node';
import { responseVariables, SECRET_NAME } from './httpResponse';

/*
 * Maximum number of fields in a message. Every viewer of the stage can read
 * these messages.
 */

const MAX_FIELDS = 3;

/** A few short words, or a version. Other text may be a URL or a secret. */
const SAFE_TO_SHOW =
  /^([a-z]{1,15}([ _-][a-z]{1,15}){0,2}|v?\d{1,4}(\.\d{1,4}){0,2})$/i;

/** A tag, a prerelease, a commit or a digest. */
const VERSION = /^(?=.*\d)[\w.+:@-]{1,128}$/;

const VERBS: Record<Comparison['operator'], string> = {
  '==': 'is',
  '!=': 'is not',
  '<': 'is less than',
  '<=': 'is at most',
  '>': 'is greater than',
  '>=': 'is at least',
};

const HOLDS: Record<Comparison['operator'], (a: number, b: number) => boolean> =
  {
    '==': (a, b) => a === b,
    '!=': (a, b) => a !== b,
    '<': (a, b) => a < b,
    '<=': (a, b) => a <= b,
    '>': (a, b) => a > b,
    '>=': (a, b) => a >= b,
  };

/** Example: `returned 503 (Service Unavailable) instead of 2xx`. */
export function describeUnexpectedStatus(
  status: number,
  expected: number | number[] | undefined,
): string {
  const expectedText =
    expected === undefined
      ? '2xx'
      : formatList([expected].flat().map(statusText), 'or');
  return `returned ${statusText(status)} instead of ${expectedText}`;
}

/**
 * Describes the response fields that the expression reads. Example:
 * `responded that "state" is "broken"`.
 */
export function describeResponse(
  expression: string,
  response: OutboundResponse,
): string {
  const facts = responseFacts(expression, response);
  return `responded ${
    facts.length > 0
      ? `that ${formatList(facts)}`
      : `with ${statusText(response.status)}`
  }`;
}

/** Explains a false expression: what the server responded, and what was expected. */
export function describeMismatch(
  expression: string,
  response: OutboundResponse,
  { waits = false } = {},
): string {
  const threshold = describeThreshold(expression, response, false);
  return threshold
    ? `responded that ${threshold.actual}. ${
        waits ? 'Waiting until' : 'Expected:'
      } ${threshold.limit}`
    : `${describeResponse(expression, response)}. ${describeExpectation(
        expression,
        { waits },
      )}`;
}

/** Like {@link describeResponse}, but names a flag without its value: `reported "failed"`. */
export function describeFailure(
  expression: string,
  response: OutboundResponse,
): string {
  const threshold = describeThreshold(expression, response, true);
  if (threshold) {
    return `responded that ${threshold.actual}, and the step fails if ${threshold.limit}`;
  }
  const parsed = responseVariables(response).response;
  const flag = pathsOf(expression, 'response').find(
    path => path.reduce(memberOf, parsed) === true,
  );
  const name =
    flag && responseFacts(expression, response).length === 1 && nameOf(flag);
  return name ? `reported ${name}` : describeResponse(expression, response);
}

function responseFacts(
  expression: string,
  response: OutboundResponse,
): string[] {
  const parsed = responseVariables(response).response;
  const showsVersions = pathsOf(expression, 'freight').length > 0;
  return firstDistinct(
    pathsOf(expression, 'response').flatMap(
      path =>
        describeField(
          path,
          'is',
          path.reduce(memberOf, parsed),
          showsVersions,
        ) ?? [],
    ),
  );
}

/**
 * Example: `Expected: "state" is "done"`. For a complex expression, only names
 * the fields that it reads.
 */
export function describeExpectation(
  expression: string,
  { waits = false } = {},
): string {
  const facts = comparisonsOf(expression, 'response')?.map(
    ({ path, operator, value }) => describeField(path, VERBS[operator], value),
  );
  if (facts?.every(text => text !== undefined)) {
    return `${waits ? 'Waiting until' : 'Expected:'} ${facts.join(' and ')}`;
  }
  const names = firstDistinct(
    pathsOf(expression, 'response').flatMap(path => nameOf(path) ?? []),
  );
  return `${waits ? 'Waiting for' : 'Expected:'} another ${
    names.length > 0 ? `value of ${formatList(names, 'or')}` : 'response'
  }`;
}

/**
 * Describes a number that the expression compares with a limit, as for a
 * Prometheus query. Example: `"rate" is 0.5` and `"rate" is at least 0.95`.
 *
 * @param isTrue - The result of the expression. Only limits with the same result explain it.
 */
function describeThreshold(
  expression: string,
  response: OutboundResponse,
  isTrue: boolean,
): { actual: string; limit: string } | undefined {
  const parsed = responseVariables(response).response;
  for (const { path, operator, value } of thresholdsOf(
    expression,
    'response',
  )) {
    const field = path.reduce(memberOf, parsed);
    // Prometheus writes infinity as `+Inf`.
    const measured = Number(String(field).replace(/Inf$/, 'Infinity'));
    const name = path.some(key => /^\d+$/.test(key))
      ? 'the value'
      : nameOf(path);
    if (
      name &&
      HOLDS[operator](measured, value) === isTrue &&
      !SECRET_NAME.test(path.join())
    ) {
      return {
        actual: `${name} is ${field === undefined ? 'missing' : measured}`,
        limit: `${name} ${VERBS[operator]} ${value}`,
      };
    }
  }
  return undefined;
}

/** `freight.version is "2.0.0"`, or undefined if the expression reads no such value. */
export function freightValues(
  expression: string,
  freight: unknown,
): string | undefined {
  const facts = firstDistinct(
    pathsOf(expression, 'freight').flatMap(path => {
      const value = path.reduce(memberOf, freight);
      return ['string', 'number', 'boolean'].includes(typeof value)
        ? `freight.${path.join('.')} is ${JSON.stringify(value)}`
        : [];
    }),
  );
  return facts.length > 0 ? formatList(facts) : undefined;
}

export function statusText(status: number): string {
  const reasonPhrase = STATUS_CODES[status];
  return reasonPhrase ? `${status} (${reasonPhrase})` : String(status);
}

function describeField(
  path: string[],
  verb: string,
  value: unknown,
  showsVersions = false,
): string | undefined {
  const name = nameOf(path);
  if (name && value === undefined) {
    return `${name} is missing`;
  }
  const isPlain =
    typeof value === 'number' ||
    (typeof value === 'string' &&
      (SAFE_TO_SHOW.test(value) || (showsVersions && VERSION.test(value))));
  const isLoggable =
    value === null ||
    typeof value === 'boolean' ||
    (isPlain && !SECRET_NAME.test(path.join()));
  return name && isLoggable
    ? `${name} ${verb} ${JSON.stringify(value)}`
    : undefined;
}

function nameOf([part = 'response', ...rest]: string[]): string | undefined {
  if (![part, ...rest].every(name => /^[\w-]{1,40}$/.test(name))) {
    return undefined;
  }
  return rest.length > 0 ? `"${rest.join('.')}"` : `the ${part}`;
}

function memberOf(value: unknown, name: string): unknown {
  return value && typeof value === 'object' && Object.hasOwn(value, name)
    ? Reflect.get(value, name)
    : undefined;
}

function firstDistinct(texts: string[]): string[] {
  return [...new Set(texts)].slice(0, MAX_FIELDS);
}

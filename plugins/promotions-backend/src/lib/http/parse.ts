import { InputError } from '@backstage/errors';
import { Request } from 'express';
import {
  Operation,
  OperationTypes,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { withFieldErrors } from '../fieldErrors';

/** Limits the size of the error response to a malicious body. */
const MAX_ISSUES = 10;

const BODY_PREFIX = /^body(\.|$)/;

/** Rejects repeated and nested parameters, such as `a=1&a=2` and `a[b]=1`. */
const SINGLE_VALUES = z.object({
  query: z.record(z.string(), z.string({ message: 'must be a single string' })),
});

/**
 * Validates and converts the inputs of an operation.
 *
 * @throws InputError that lists the invalid fields
 */
export function parseRequest<O extends Operation>(
  operation: O,
  request: Request,
): Omit<OperationTypes<O>, 'result'> {
  const { params, headers, body } = request;
  const { query } = parseAs(SINGLE_VALUES, { query: request.query });
  return parseAs(schemaOf(operation), {
    params,
    query,
    headers,
    ...(operation.body && { body }),
  }) as Omit<OperationTypes<O>, 'result'>;
}

/** Cached, because compiling a schema on first use is slow. */
const schemas = new WeakMap<Operation, z.ZodType>();

function schemaOf(operation: Operation): z.ZodType {
  let schema = schemas.get(operation);
  if (!schema) {
    const { params, query, headers, body } = operation;
    schema = z.object({ params, query, headers, ...(body && { body }) });
    schemas.set(operation, schema);
  }
  return schema;
}

/** @throws InputError that lists the invalid fields */
export function parseAs<S extends z.ZodType>(
  schema: S,
  value: unknown,
): z.output<S> {
  const parsed = schema.safeParse(value);
  if (parsed.success) {
    return parsed.data;
  }
  const { issues } = parsed.error;
  const listed = issues.slice(0, MAX_ISSUES).map(describe);
  const omitted = issues.length - listed.length;
  const error = new InputError(
    `The request is not valid: ${listed
      .map(({ path, message }) => `${path}: ${message}`)
      .join('; ')}${omitted > 0 ? `; and ${omitted} more` : ''}`,
  );
  const inBody = listed
    .filter(({ path }) => BODY_PREFIX.test(path))
    .map(item => ({ ...item, path: item.path.replace(BODY_PREFIX, '') }));
  throw inBody.length > 0 ? withFieldErrors(error, inBody) : error;
}

function describe(issue: z.core.$ZodIssue): { path: string; message: string } {
  const { path, message } = bestIssue(issue);
  const field = path
    .map(part =>
      typeof part === 'number' ? `[${part}]` : `.${String(part).slice(0, 64)}`,
    )
    .join('')
    .replace(/^\./, '');
  return { path: field, message: message.slice(0, 200) };
}

/** For a union, returns the issue of the alternative that fits best. */
function bestIssue(
  issue: z.core.$ZodIssue,
): Pick<z.core.$ZodIssue, 'path' | 'message'> {
  if (issue.code !== 'invalid_union' || issue.errors.length === 0) {
    return issue;
  }
  const [best] = [...issue.errors].sort(
    (a, b) => mismatchScore(a) - mismatchScore(b),
  );
  const { path, message } = bestIssue(best[0]);
  return { path: [...issue.path, ...path], message };
}

function mismatchScore(issues: z.core.$ZodIssue[]): number {
  return issues.reduce(
    (sum, issue) =>
      sum + (issue.code === 'unrecognized_keys' ? issue.keys.length + 1 : 1),
    0,
  );
}

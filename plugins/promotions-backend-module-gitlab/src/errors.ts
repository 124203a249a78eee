import {
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  forgeRefusal,
  withUnknownBranch,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

const texts = z.union([
  z.string(),
  z.array(z.string()).transform(all => all.join(', ')),
]);

const byField = z.record(z.string(), texts).transform(fields =>
  Object.entries(fields)
    .map(([field, text]) => `${field}: ${text}`)
    .join('; '),
);

const errorSchema = z.object({
  message: z.union([texts, byField]).optional(),
  error: z.string().optional(),
  error_description: z.string().optional(),
});

/** Extracts the error message from a response body. */
export function errorTextOf(body: unknown): string {
  const parsed = errorSchema.safeParse(body).data;
  return parsed?.message ?? parsed?.error_description ?? parsed?.error ?? '';
}

/** A moved project can still be read, but not changed, under its old path. */
export function hasMoved(errorText: string): boolean {
  return errorText.includes('moved projects');
}

/** Converts an unexpected response to an error. */
export function refusalOf(
  { status }: OutboundResponse,
  repository: string,
  errorText: string,
): Error {
  if (status === 405 && hasMoved(errorText)) {
    return new TerminalError(`${repository} has moved. Use its new URL.`);
  }
  const error = forgeRefusal({
    forge: 'GitLab',
    status,
    repository,
    errorText,
    required:
      'a token with the `api` scope, at least the Developer role, and access to the protected resources',
    check: "the URL and the integration's `baseUrl`",
  });
  return /(source|target)_branch: does not exist/.test(errorText)
    ? withUnknownBranch(error)
    : error;
}

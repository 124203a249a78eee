import {
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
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
  const detail = errorText && ` GitLab reported: ${errorText}`;
  if (status === 405 && hasMoved(errorText)) {
    return new TerminalError(`${repository} has moved. Use its new URL.`);
  }
  switch (status) {
    case 401:
      return new TerminalError(
        `GitLab rejected the credentials for ${repository}. Ask an administrator to renew them.${detail}`,
      );
    case 403:
      return new TerminalError(
        `The credentials for ${repository} lack permission. Ask an administrator for a token with the \`api\` scope, at least the Developer role, and access to the protected resources.${detail}`,
      );
    case 404:
      return new TerminalError(
        `${repository} or the requested resource does not exist, or the credentials cannot access it. Check the URL and the integration's \`baseUrl\`.${detail}`,
      );
    case 400:
    case 422:
      return new TerminalError(
        `GitLab rejected the request for ${repository}.${detail}`,
      );
    default:
      return new Error(
        `GitLab returned HTTP ${status} for ${repository}. Try again later.${detail}`,
      );
  }
}

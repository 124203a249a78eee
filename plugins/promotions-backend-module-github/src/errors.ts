import {
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { errorSchema } from './responses';

/**
 * The resource that a request addresses and the permissions it needs, for error
 * messages.
 */
export interface Purpose {
  resource: string;
  access: string;
}

const PULL_REQUESTS: Purpose = {
  resource: 'the pull request',
  access: 'read and write access to pull requests and contents',
};

export const STATUSES: Purpose = {
  resource: 'the commit',
  access: 'read access to checks and commit statuses',
};

export const DEPLOYMENTS: Purpose = {
  resource: 'the deployment',
  access: 'read and write access to deployments',
};

/** Converts an unexpected response to an error. */
export function refusalOf(
  { status }: OutboundResponse,
  repository: string,
  errorText: string,
  purpose = PULL_REQUESTS,
): Error {
  const detail = errorText && ` GitHub reported: ${errorText}`;
  switch (status) {
    case 200:
      return new TerminalError(`${repository} has moved. Use its new URL.`);
    case 401:
      return new TerminalError(
        `GitHub rejected the credentials for ${repository}. Ask an administrator to renew them.`,
      );
    case 403:
      return new TerminalError(
        `The credentials for ${repository} lack permission. Ask an administrator for credentials with ${purpose.access}.${detail}`,
      );
    case 404:
      return new TerminalError(
        `${repository} or ${purpose.resource} does not exist, or the credentials cannot access it. Check the URL.`,
      );
    case 422:
      // Created concurrently: a retry will find it.
      return /already exists/i.test(errorText)
        ? new Error(`${repository}:${detail}`)
        : new TerminalError(
            `GitHub rejected the request for ${repository}.${detail}`,
          );
    default:
      return new Error(
        `GitHub returned HTTP ${status} for ${repository}.${detail} Try again later.`,
      );
  }
}

/** Extracts the error message from a response body. */
export function errorTextOf(body: unknown): string {
  const { message, errors = [] } = errorSchema.safeParse(body).data ?? {};
  return [
    message,
    ...errors.map(error => (typeof error === 'string' ? error : error.message)),
  ]
    .filter(Boolean)
    .join('; ');
}

import {
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { refusalSchema } from './answers';

/**
 * The resource that a request addresses and the permissions it needs, for error
 * messages.
 */
export interface Purpose {
  thing: string;
  access: string;
}

const PULL_REQUESTS: Purpose = {
  thing: 'the pull request',
  access: 'read and write access to pull requests and contents',
};

export const STATUSES: Purpose = {
  thing: 'the commit',
  access: 'read access to checks and commit statuses',
};

export const DEPLOYMENTS: Purpose = {
  thing: 'the deployment',
  access: 'read and write access to deployments',
};

/** Converts an unexpected response to an error. */
export function refusalOf(
  { status }: OutboundResponse,
  repository: string,
  told: string,
  purpose = PULL_REQUESTS,
): Error {
  const says = told && ` GitHub reported: ${told}`;
  switch (status) {
    case 200:
      return new TerminalError(`${repository} has moved. Use its new URL.`);
    case 401:
      return new TerminalError(
        `GitHub rejected the credentials for ${repository}. Ask an administrator to renew them.`,
      );
    case 403:
      return new TerminalError(
        `The credentials for ${repository} lack permission. Ask an administrator for credentials with ${purpose.access}.${says}`,
      );
    case 404:
      return new TerminalError(
        `${repository} or ${purpose.thing} does not exist, or the credentials cannot access it. Check the URL.`,
      );
    case 422:
      // Created concurrently: a retry will find it.
      return /already exists/i.test(told)
        ? new Error(`${repository}:${says}`)
        : new TerminalError(
            `GitHub rejected the request for ${repository}.${says}`,
          );
    default:
      return new Error(
        `GitHub returned HTTP ${status} for ${repository}.${says} Try again later.`,
      );
  }
}

/** Extracts the error message from a response body. */
export function refusalText(body: unknown): string {
  const { message, errors = [] } = refusalSchema.safeParse(body).data ?? {};
  return [
    message,
    ...errors.map(error => (typeof error === 'string' ? error : error.message)),
  ]
    .filter(Boolean)
    .join('; ');
}

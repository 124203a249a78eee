import {
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { refusalSchema } from './answers';

/** What requests are about, and the access that they need. */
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

/** An answer that is none to what was asked, in plain words. */
export function refusalOf(
  { status }: OutboundResponse,
  repository: string,
  told: string,
  purpose = PULL_REQUESTS,
): Error {
  const says = told && ` GitHub says: ${told}`;
  switch (status) {
    case 200:
      return new TerminalError(`${repository} has moved. Use its new address.`);
    case 401:
      return new TerminalError(
        `GitHub does not accept the credentials for ${repository}. Ask an administrator to renew them.`,
      );
    case 403:
      return new TerminalError(
        `The credentials for ${repository} do not allow this. Ask an administrator for credentials with ${purpose.access}.${says}`,
      );
    case 404:
      return new TerminalError(
        `${repository} or ${purpose.thing} does not exist, or the credentials have no access to it. Check the address.`,
      );
    case 422:
      // What another one was quicker with is found by looking again.
      return /already exists/i.test(told)
        ? new Error(`${repository}:${says}`)
        : new TerminalError(
            `GitHub rejected the request for ${repository}.${says}`,
          );
    default:
      return new Error(
        `GitHub answered ${status} about ${repository}.${says} Try again later.`,
      );
  }
}

/** What an answer says for people. */
export function refusalText(body: unknown): string {
  const { message, errors = [] } = refusalSchema.safeParse(body).data ?? {};
  return [
    message,
    ...errors.map(error => (typeof error === 'string' ? error : error.message)),
  ]
    .filter(Boolean)
    .join('; ');
}

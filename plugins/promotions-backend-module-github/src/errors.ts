import {
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  forgeRefusal,
  withUnknownBranch,
  isUnreadable,
} from '@promotions/backstage-plugin-promotions-node/internal';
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

/** A validation error of a new pull request. */
const UNKNOWN_BRANCH = /\b(head|base) (is invalid|sha can't be blank)/i;

/** Converts an unexpected response to an error. */
export function refusalOf(
  { status }: OutboundResponse,
  repository: string,
  errorText: string,
  purpose = PULL_REQUESTS,
): Error {
  if (status === 200) {
    return new TerminalError(`${repository} has moved. Use its new URL.`);
  }
  // Created concurrently: a retry will find it.
  if (status === 422 && /already exists/i.test(errorText)) {
    return new Error(`${repository}: GitHub reported: ${errorText}`);
  }
  const error = forgeRefusal({
    forge: 'GitHub',
    status,
    repository,
    errorText,
    required: `credentials with ${purpose.access}`,
    resource: purpose.resource,
  });
  return status === 422 && UNKNOWN_BRANCH.test(errorText)
    ? withUnknownBranch(error)
    : error;
}

/** Rethrows any error other than that the credentials cannot read a resource. */
export function ignoreUnreadable(error: unknown): undefined {
  if (!isUnreadable(error)) {
    throw error;
  }
}

/** Extracts the error message from a response body. */
export function errorTextOf(body: unknown): string {
  const { message, errors = [] } = errorSchema.safeParse(body).data ?? {};
  return [
    message,
    ...errors.map(error =>
      typeof error === 'string'
        ? error
        : (error.message ?? (error.field && `${error.field} is ${error.code}`)),
    ),
  ]
    .filter(Boolean)
    .join('; ');
}

import { isError, ResponseError } from '@backstage/errors';
import { PromotionRefusedError } from '@promotions/backstage-plugin-promotions-common';

/** User-facing category of a failed request. */
export type ErrorKind =
  'notAllowed' | 'notFound' | 'signedOut' | 'unreachable' | 'other';

const KINDS: Record<string, ErrorKind> = {
  NotAllowedError: 'notAllowed',
  NotFoundError: 'notFound',
  AuthenticationError: 'signedOut',
};

/**
 * Classifies an error by its name or by the error name in the backend's
 * response.
 */
export function errorKind(error: unknown): ErrorKind {
  if (!isError(error)) {
    return 'other';
  }
  // `fetch` throws a `TypeError` on network failures.
  if (error.name === 'TypeError') {
    return 'unreachable';
  }
  if (isResponseError(error)) {
    // The response for an unknown route has no error name.
    const unnamed = error.statusCode === 404 ? 'notFound' : 'other';
    return KINDS[error.cause?.name ?? ''] ?? unnamed;
  }
  return KINDS[error.name] ?? 'other';
}

/** Returns the backend's error message without the HTTP status prefix. */
export function errorMessage(error: unknown): string {
  if (!isError(error)) {
    return String(error);
  }
  return (isResponseError(error) && error.cause?.message) || error.message;
}

export function isConflict(error: unknown): boolean {
  return (
    isError(error) &&
    (isResponseError(error)
      ? error.statusCode === 409
      : error.name === 'ConflictError')
  );
}

function isResponseError(error: { name: string }): error is ResponseError {
  return error.name === 'ResponseError';
}

/** Whether a promotion was refused. The error contains the decision. */
export function isRefusal(error: unknown): error is PromotionRefusedError {
  return isError(error) && error.name === 'PromotionRefusedError';
}

import { DocumentError } from '@promotions/backstage-plugin-promotions-common';

/**
 * Adds `errors` to an error response, in the format of `InvalidRequestError`,
 * so that a form can show each one at its field.
 *
 * @param errors - with paths relative to the request body
 */
export function withFieldErrors<E extends Error>(
  error: E,
  errors: Array<Pick<DocumentError, 'path' | 'message'>>,
): E & { errors: DocumentError[] } {
  return Object.assign(error, {
    errors: errors.map(item => ({ ...item, line: 0, column: 0 })),
  });
}

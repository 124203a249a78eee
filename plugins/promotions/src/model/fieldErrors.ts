import { isError } from '@backstage/errors';
import { DocumentError } from '@promotions/backstage-plugin-promotions-common';

export type FieldError = Pick<DocumentError, 'path' | 'message'>;

/** Returns the backend's errors about the fields of a request, as sentences. */
export function fieldErrorsOf(error: unknown): FieldError[] {
  const source = isError(error) && isError(error.cause) ? error.cause : error;
  const errors: FieldError[] =
    isError(source) && Array.isArray(source.errors) ? source.errors : [];
  return errors.map(({ path, message }) => ({
    path,
    message: message
      .replace(/^[a-z]+ /, word => word[0].toUpperCase() + word.slice(1))
      .replace(/[^.?]$/, '$&.'),
  }));
}

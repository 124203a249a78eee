import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { InputError } from '@backstage/errors';

/**
 * Normalizes an entity reference to its stored form.
 *
 * @param field - field name for the error message
 * @throws InputError
 */
export function canonicalRef(entityRef: string, field: string): string {
  try {
    return stringifyEntityRef(parseEntityRef(entityRef));
  } catch {
    throw new InputError(
      `The request is not valid: ${field}: must be an entity reference, such as component:default/podinfo`,
    );
  }
}

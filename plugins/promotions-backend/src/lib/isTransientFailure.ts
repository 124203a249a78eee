import { DocumentError } from '@promotions/backstage-plugin-promotions-common';

/** Whether a document has errors only because its host could not be read. */
export function isTransientFailure(errors: DocumentError[]): boolean {
  return errors.some(({ transient }) => transient);
}

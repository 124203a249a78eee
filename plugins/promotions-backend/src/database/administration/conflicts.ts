import { ConflictError } from '@backstage/errors';
import { Policy } from '@promotions/backstage-plugin-promotions-common';
import { withFieldErrors } from '../../lib/fieldErrors';
import { isUniqueViolation } from '../sql/errors';

/** Makes an update conditional on the version that the caller has read. */
export interface Precondition {
  expectedUpdatedAt?: string;
}

/**
 * Call while holding a lock that excludes other updates.
 *
 * @throws ConflictError if the stored version is not the expected one
 */
export function assertUnmodified(
  kind: string,
  stored: Pick<Policy, 'name' | 'createdAt' | 'updatedAt'>,
  expectedUpdatedAt: string | undefined,
): void {
  const actual = stored.updatedAt ?? stored.createdAt ?? '';
  if (
    expectedUpdatedAt !== undefined &&
    Date.parse(expectedUpdatedAt) !== Date.parse(actual)
  ) {
    const message = `The ${kind} ${stored.name} has changed since you loaded it. Reload it and try again.`;
    throw withFieldErrors(new ConflictError(message), [
      { path: 'expectedUpdatedAt', message },
    ]);
  }
}

/** @throws ConflictError if the write violates the unique index on the name */
export async function guardName(
  kind: string,
  name: string,
  write: () => PromiseLike<unknown>,
): Promise<void> {
  try {
    await write();
  } catch (error) {
    if (!isUniqueViolation(error)) {
      throw error;
    }
    const message = `Another ${kind} is already named '${name}'. Choose a different name.`;
    throw withFieldErrors(new ConflictError(message), [
      { path: 'name', message },
    ]);
  }
}

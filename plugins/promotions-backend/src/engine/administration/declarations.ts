import { ConflictError, InputError, NotFoundError } from '@backstage/errors';
import {
  InvalidRequestError,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import { withFieldErrors } from '../../lib/fieldErrors';
import { Parsed } from './schemas';

/* Validation shared by policies, freezes and environments. */

export type AuditFields = Pick<
  Policy,
  'id' | 'createdBy' | 'createdAt' | 'updatedBy' | 'updatedAt'
>;

/** @throws InputError */
export function assertPosition(position: number): void {
  if (!Number.isSafeInteger(position)) {
    throw new InputError('position: must be an integer.');
  }
}

/**
 * @throws NotFoundError if the value is undefined, for example after a
 * concurrent delete
 */
export function orNotFound<T>(
  value: T | undefined,
  kind: string,
  id: string,
): T {
  if (value === undefined) {
    throw new NotFoundError(`Unknown ${kind} ${id}.`);
  }
  return value;
}

/** @throws ConflictError */
export function assertNotConfigured(
  id: string,
  configured: ReadonlyArray<{ id: string; name: string }>,
  kind: string,
): void {
  const rule = configured.find(each => each.id === id);
  if (rule) {
    throw new ConflictError(
      `The ${kind} ${rule.name} is defined in the Backstage configuration. Change it there.`,
    );
  }
}

/** @throws ConflictError */
export function assertNameIsFree(
  { name }: { name: string },
  configured: ReadonlyArray<{ name: string }>,
): void {
  if (configured.some(each => each.name === name)) {
    throw nameConflict(
      `${name} is already used in the configuration. Choose another name.`,
    );
  }
}

export function nameConflict(message: string): ConflictError {
  return withFieldErrors(new ConflictError(`name: ${message}`), [
    { path: 'name', message },
  ]);
}

/** @throws InvalidRequestError with the path of each error */
export function orThrow<T>({ value, problems }: Parsed<T>): T {
  if (problems) {
    throw new InvalidRequestError(problems);
  }
  return value;
}

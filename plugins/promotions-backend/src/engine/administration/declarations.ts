import { ConflictError, InputError, NotFoundError } from '@backstage/errors';
import {
  InvalidRequestError,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import { Parsed } from './schemas';

/* What holds for all that administrators declare, in the configuration or by API. */

/** Who declared something, and who has changed it since. */
export type Made = Pick<
  Policy,
  'id' | 'createdBy' | 'createdAt' | 'updatedBy' | 'updatedAt'
>;

/** @throws InputError */
export function assertPosition(position: number): void {
  if (!Number.isSafeInteger(position)) {
    throw new InputError('position: must be a whole number.');
  }
}

/** @throws NotFoundError also for what somebody has just deleted */
export function found<T>(value: T | undefined, what: string, id: string): T {
  if (value === undefined) {
    throw new NotFoundError(`There is no ${what} ${id}.`);
  }
  return value;
}

/** @throws ConflictError */
export function assertNotConfigured(
  id: string,
  configured: ReadonlyArray<{ id: string; name: string }>,
  what: string,
): void {
  const rule = configured.find(known => known.id === id);
  if (rule) {
    throw new ConflictError(
      `The ${what} ${rule.name} is defined in the configuration of this Backstage. Change it there.`,
    );
  }
}

/** @throws ConflictError */
export function assertNameIsFree(
  { name }: { name: string },
  configured: ReadonlyArray<{ name: string }>,
): void {
  if (configured.some(known => known.name === name)) {
    throw new ConflictError(
      `name: ${name} is already used in the configuration. Choose another name.`,
    );
  }
}

/** @throws InvalidRequestError with the place of each error */
export function orThrow<T>({ value, problems }: Parsed<T>): T {
  if (problems) {
    throw new InvalidRequestError(problems);
  }
  return value;
}

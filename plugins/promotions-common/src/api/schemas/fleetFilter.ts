import { z } from 'zod';
import { Fields } from '../../model/fields';
import { apiLimits, entityRef, line, name } from './text';

/** Values in a query, with commas between them; any may match. @internal */
export const anyOf = <T>(value: z.ZodType<T, string>) =>
  z
    .string()
    .transform(text => text.split(','))
    .pipe(z.array(value).max(apiLimits.scope))
    .optional()
    .describe('One value, or several with commas between them.');

/** @public */
export const fleetFilterFields = {
  entityRef: anyOf(entityRef),
  owner: anyOf(entityRef),
  system: anyOf(entityRef),
  domain: anyOf(entityRef),
  type: anyOf(line(apiLimits.reference)),
  tag: anyOf(line(apiLimits.reference)),
  environment: anyOf(name),
  mine: z
    .stringbool()
    .optional()
    .describe('`true`: only what the caller or one of their groups owns.'),
};

/** A part of the fleet: what meets all fields that are given. @public */
export type FleetFilter = Fields<typeof fleetFilterFields>;

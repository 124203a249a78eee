import { InputError } from '@backstage/errors';
import { z } from 'zod';
import { errorsOf, formatError } from './parse';

/** @throws InputError that names the invalid key */
export function check<T>(key: string, schema: z.ZodType<T>, value: unknown): T {
  const result = schema.safeParse(value);
  if (!result.success) {
    throw new InputError(
      `Invalid configuration: ${errorsOf(key, result.error)
        .map(formatError)
        .join('; ')}`,
    );
  }
  return result.data;
}

import { z } from 'zod';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';
import { errorsOf } from './parse';

/** @throws InputError that names the invalid key */
export function check<T>(key: string, schema: z.ZodType<T>, value: unknown): T {
  const result = schema.safeParse(value);
  if (!result.success) {
    throw new ConfigError(errorsOf(key, result.error));
  }
  return result.data;
}

import { Config } from '@backstage/config';
import { z } from 'zod';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';

/**
 * Reads and validates a list in the configuration.
 *
 * @throws InputError that lists the invalid entries
 */
export function readList<T>(
  config: Config,
  key: string,
  item: z.ZodType<T>,
): T[] {
  return readSetting(config, key, z.array(item).default([]));
}

/** Like `readList`, for a value of any type. */
export function readSetting<T>(
  config: Config,
  key: string,
  schema: z.ZodType<T>,
): T {
  const { data, error } = schema.safeParse(config.getOptional(key));
  if (error) {
    throw new ConfigError(
      error.issues.map(({ path, message }) => ({
        path: z.core.toDotPath([...key.split('.'), ...path]),
        message,
      })),
    );
  }
  return data;
}

import { Config } from '@backstage/config';
import { z } from 'zod';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/engine';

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
  const { data, error } = z
    .array(item)
    .safeParse(config.getOptional(key) ?? []);
  if (error) {
    throw new ConfigError(
      error.issues.map(({ path, message }) => ({
        path: key + z.core.toDotPath(path),
        message,
      })),
    );
  }
  return data;
}

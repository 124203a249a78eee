import { Config } from '@backstage/config';
import { InputError } from '@backstage/errors';
import { z } from 'zod';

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
    const problems = error.issues.map(
      ({ path, message }) => `${key}${z.core.toDotPath(path)}: ${message}`,
    );
    throw new InputError(`Invalid configuration: ${problems.join('; ')}`);
  }
  return data;
}

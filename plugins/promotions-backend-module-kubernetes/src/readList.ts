import { Config } from '@backstage/config';
import { InputError } from '@backstage/errors';
import { z } from 'zod';

/** @throws InputError that names what is wrong in a list of the configuration */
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
    throw new InputError(`The configuration is wrong: ${problems.join('; ')}`);
  }
  return data;
}

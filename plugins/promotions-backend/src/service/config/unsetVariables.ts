import { Config } from '@backstage/config';
import { ConfigSources } from '@backstage/config-loader';
import { JsonValue } from '@backstage/types';
import { InputError } from '@backstage/errors';
import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';

/** Cannot occur in the name or value of an environment variable. */
const MARKER = '\0';

/**
 * Runs `read`, and adds the names of unset environment variables to its error.
 * Backstage drops values whose variable is unset, so the error alone only says
 * that a key is missing.
 *
 * @param config - the configuration loaded by Backstage
 * @param argv - process arguments, which may name configuration files
 * @throws InputError that also names the unset variables
 */
export async function withUnsetVariableHints<T>(
  config: Config,
  read: () => T,
  argv: string[] = process.argv,
): Promise<T> {
  try {
    return read();
  } catch (error) {
    const unset = await unsetVariables(config, argv).catch(() => []);
    if (unset.length === 0 || !(error instanceof Error)) {
      throw error;
    }
    throw new InputError(
      `${
        error.message
      }. The configuration uses environment variables that are not set: ${unset.join(
        ', ',
      )}.`,
      error,
    );
  }
}

/** Lists the unset variables under `promotions`, each with its key. */
async function unsetVariables(
  config: Config,
  argv: string[],
): Promise<string[]> {
  const marked = await ConfigSources.toConfig(
    ConfigSources.default({
      argv,
      watch: false,
      substitutionFunc: async name =>
        process.env[name] || `${MARKER}${name}${MARKER}`,
    }),
  );
  try {
    return [
      ...unsetIn(
        'promotions',
        marked.getOptional('promotions'),
        config.getOptional('promotions'),
      ),
    ];
  } finally {
    marked.close();
  }
}

/** Yields each unset variable with its path, unless a fallback has supplied the value. */
function* unsetIn(
  path: string,
  marked: JsonValue | undefined,
  read: JsonValue | undefined,
): Generator<string> {
  if (typeof marked === 'string') {
    const [, name] = marked.split(MARKER);
    if (name && read === undefined) {
      yield `${name} (${path})`;
    }
  } else if (Array.isArray(marked)) {
    // Missing items are dropped from arrays, which shifts the indexes.
    const sameLength = Array.isArray(read) && read.length === marked.length;
    for (const [index, item] of marked.entries()) {
      yield* unsetIn(
        `${path}[${index}]`,
        item,
        sameLength ? read[index] : undefined,
      );
    }
  } else if (marked && typeof marked === 'object') {
    const resolved = isRecord(read) ? read : {};
    for (const [key, item] of Object.entries(marked)) {
      yield* unsetIn(`${path}.${key}`, item, resolved[key]);
    }
  }
}

import { Config } from '@backstage/config';
import { ConfigSources } from '@backstage/config-loader';
import { JsonObject, JsonValue } from '@backstage/types';
import { InputError } from '@backstage/errors';

/** No environment variable has it in its name or value. */
const MARK = '\0';

/**
 * Runs what reads the configuration. Backstage leaves out what an environment
 * variable was to fill in that is not set, so that the error says that something
 * is missing, and not why.
 *
 * @param config - as Backstage has read it
 * @param argv - of the process, which may name files
 * @throws InputError that names those variables as well
 */
export async function namingUnsetVariables<T>(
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

/** Within `promotions`, each with the key that it was to fill in. */
async function unsetVariables(
  config: Config,
  argv: string[],
): Promise<string[]> {
  const marked = await ConfigSources.toConfig(
    ConfigSources.default({
      argv,
      watch: false,
      substitutionFunc: async name =>
        process.env[name] || `${MARK}${name}${MARK}`,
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

/** What has a fallback is there, although its variable is not set. */
function* unsetIn(
  path: string,
  marked: JsonValue | undefined,
  read: JsonValue | undefined,
): Generator<string> {
  if (typeof marked === 'string') {
    const [, name] = marked.split(MARK);
    if (name && read === undefined) {
      yield `${name} (${path})`;
    }
  } else if (Array.isArray(marked)) {
    // Of a list, what is missing is left out, and the others move up.
    const all = Array.isArray(read) && read.length === marked.length;
    for (const [index, item] of marked.entries()) {
      yield* unsetIn(`${path}[${index}]`, item, all ? read[index] : undefined);
    }
  } else if (marked && typeof marked === 'object') {
    const known = isObject(read) ? read : {};
    for (const [key, item] of Object.entries(marked)) {
      yield* unsetIn(`${path}.${key}`, item, known[key]);
    }
  }
}

function isObject(value: JsonValue | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

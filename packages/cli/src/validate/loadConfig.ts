import { AppConfig } from '@backstage/config';
import { FileConfigSource } from '@backstage/config-loader';
import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import { parse } from 'yaml';
import { Io } from '../io';

/** Other sections may include files and variables that only a server has. */
const SECTIONS = ['promotions', 'permission', '$include'];

/** Long enough for any secret, and different for each variable. */
const PLACEHOLDER = 'unset-environment-variable-';

/**
 * Loads a file with Backstage's loader, which resolves includes and variables.
 * Secrets are rarely set offline, so unset variables get placeholders.
 *
 * @param path - absolute
 */
export async function loadConfig(
  path: string,
  env: Io['env'],
): Promise<AppConfig['data']> {
  const actual = await load(path, name => env[name]?.trim());
  const filled = await load(
    path,
    name => env[name]?.trim() ?? PLACEHOLDER + name,
  );
  return preferActual(actual, filled) as AppConfig['data'];
}

/** Returns the variables that have a placeholder in loaded configuration. */
export function unsetVariables(data: unknown): string[] {
  const matches = JSON.stringify(data).matchAll(
    new RegExp(`${PLACEHOLDER}(\\w+)`, 'g'),
  );
  return [...new Set(Array.from(matches, ([, name]) => name))];
}

/** Whether the value is a text that contains a placeholder. */
export function hasPlaceholder(value: unknown): boolean {
  return typeof value === 'string' && value.includes(PLACEHOLDER);
}

async function load(
  path: string,
  variable: (name: string) => string | undefined,
) {
  const source = FileConfigSource.create({
    path,
    watch: false,
    substitutionFunc: async name => variable(name),
    async parser({ contents }) {
      const entries = Object.entries<AppConfig['data']>(parse(contents) ?? {});
      const read = entries.filter(([key]) => SECTIONS.includes(key));
      return { result: Object.fromEntries(read) };
    },
  });
  const { value } = await source.readConfigData().next();
  return value?.configs[0].data;
}

/** Restores the fallbacks of `${NAME:-fallback}`, which placeholders replace. */
function preferActual(actual: unknown, filled: unknown): unknown {
  if (Array.isArray(filled)) {
    // The loader drops unset items, which shifts the indexes.
    return Array.isArray(actual) && actual.length === filled.length
      ? filled.map((item, index) => preferActual(actual[index], item))
      : filled;
  }
  if (isRecord(filled) && isRecord(actual)) {
    return Object.fromEntries(
      Object.entries(filled).map(([key, item]) => [
        key,
        preferActual(actual[key], item),
      ]),
    );
  }
  return actual ?? filled;
}

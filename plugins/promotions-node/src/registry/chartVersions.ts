import { CORE_SCHEMA, load } from 'js-yaml';
import { z } from 'zod';
import { unexpectedResponse } from './responses';
import { Session } from './Session';

const indexSchema = z.object({
  entries: z.record(z.string(), z.array(z.unknown()).catch([])).nullable(),
});

/**
 * Lists the versions of a chart in the `index.yaml` of a classic repository.
 *
 * @param readEntry - returns nothing for an invalid entry. Its results are
 * cached, so use one function for all sessions of a `Registries`
 */
export async function chartVersions<T>(
  session: Session,
  url: string,
  chart: string,
  readEntry: (entry: unknown) => T[],
): Promise<T[]> {
  session.usePreemptiveAuth();
  const charts = await session.poll(`${url}/index.yaml`, {
    maxBytes: 32 * 1024 * 1024,
    timeoutMs: 60_000,
    read(response) {
      const { data } = indexSchema.safeParse(parseYaml(response.body));
      if (!data) {
        throw unexpectedResponse(response, 'a chart index');
      }
      return Object.entries(data.entries ?? {}).map(
        ([name, entries]) => [name, entries.flatMap(readEntry)] as const,
      );
    },
  });
  const versions = new Map(charts).get(chart);
  if (!versions) {
    throw new Error(
      `Chart ${chart} not found in the repository. Check its name, or publish the first version.`,
    );
  }
  return versions;
}

/**
 * Uses js-yaml, because an index can have 32 MB and parsing blocks the event loop.
 * The `yaml` library, which edits need because it keeps comments and positions, is
 * several times slower.
 */
function parseYaml(text: string): unknown {
  try {
    const value = load(text, { schema: CORE_SCHEMA, json: true });
    return hasAtMost(value, text.length) ? value : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Guards against YAML aliases that expand a short text to billions of values.
 */
function hasAtMost(value: unknown, max: number): boolean {
  let remaining = max;
  const fits = (item: unknown): boolean =>
    remaining-- > 0 &&
    (typeof item !== 'object' || Object.values(item ?? {}).every(fits));
  return fits(value);
}

import { OutboundResponse } from '@promotions/backstage-plugin-promotions-node';
import { CORE_SCHEMA, load } from 'js-yaml';
import { z } from 'zod';
import { notUnderstood } from '../registry/answers';
import { annotations, provenanceOf } from '../registry/provenance';
import { Session } from '../registry/Session';
import { Shelf, Tagged } from './Shelf';

const indexSchema = z.object({
  entries: z.record(z.string(), z.array(z.unknown()).catch([])).nullable(),
});
const entrySchema = z.object({
  version: z.string().regex(/^[\w.+-]{1,128}$/),
  digest: z.string().max(200).catch(''),
  created: z.string().catch(''),
  removed: z.literal(false).optional(),
  sources: z.array(z.string()).catch([]),
  annotations,
});

/** The versions of a chart in the `index.yaml` of a classic repository. */
export async function indexShelf(
  session: Session,
  url: string,
  chart: string,
): Promise<Shelf> {
  session.sendCredentialsAtOnce();
  const charts = await session.poll(`${url}/index.yaml`, {
    maxBytes: 32 * 1024 * 1024,
    timeoutMs: 60_000,
    read: readIndex,
  });
  const versions = new Map(charts).get(chart);
  if (!versions) {
    throw new Error(
      `Chart ${chart} not found in the repository. Check its name, or publish the first version.`,
    );
  }
  return {
    tags: async () => [...new Set(versions.map(({ tag }) => tag))],
    build: async version => versions.find(({ tag }) => tag === version),
  };
}

function readIndex(response: OutboundResponse): Array<[string, Tagged[]]> {
  const { data } = indexSchema.safeParse(parseYaml(response.body));
  if (!data) {
    throw notUnderstood(response, 'a chart index');
  }
  return Object.entries(data.entries ?? {}).map(([name, entries]) => [
    name,
    entries.flatMap(readEntry),
  ]);
}

/** Skips an invalid entry, as Helm does. */
function readEntry(entry: unknown): Tagged[] {
  const { data } = entrySchema.safeParse(entry);
  if (!data) {
    return [];
  }
  const said = {
    'org.opencontainers.image.source': data.sources[0],
    ...data.annotations,
  };
  return [
    {
      kind: 'chart',
      tag: data.version,
      digest: data.digest,
      platforms: [],
      ...provenanceOf(said, data.created),
    },
  ];
}

/** Uses js-yaml, which is several times faster than yaml on large indexes. */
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
function hasAtMost(value: unknown, most: number): boolean {
  let left = most;
  const fits = (one: unknown): boolean =>
    left-- > 0 &&
    (typeof one !== 'object' || Object.values(one ?? {}).every(fits));
  return fits(value);
}

import {
  chartVersions,
  Session,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { annotations, provenanceOf } from '../registry/provenance';
import { BuildIndex, TaggedBuild } from './BuildIndex';

const entrySchema = z.object({
  version: z.string().regex(/^[\w.+-]{1,128}$/),
  digest: z.string().max(200).catch(''),
  created: z.string().catch(''),
  removed: z.literal(false).optional(),
  sources: z.array(z.string()).catch([]),
  annotations,
});

/** The versions of a chart in the `index.yaml` of a classic repository. */
export async function loadChartIndex(
  session: Session,
  url: string,
  chart: string,
): Promise<BuildIndex> {
  const versions = await chartVersions(session, url, chart, readEntry);
  return {
    tags: async () => [...new Set(versions.map(({ tag }) => tag))],
    digest: async version =>
      versions.find(({ tag }) => tag === version)?.digest,
    build: async version => versions.find(({ tag }) => tag === version),
  };
}

/** Skips an invalid entry, as Helm does. */
function readEntry(entry: unknown): TaggedBuild[] {
  const { data } = entrySchema.safeParse(entry);
  if (!data) {
    return [];
  }
  const metadata = {
    'org.opencontainers.image.source': data.sources[0],
    ...data.annotations,
  };
  return [
    {
      kind: 'chart',
      tag: data.version,
      digest: data.digest,
      platforms: [],
      ...provenanceOf(metadata, data.created),
    },
  ];
}

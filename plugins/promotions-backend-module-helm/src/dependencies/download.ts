import {
  isInVersionRange,
  readVersion,
  readVersionRange,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isTerminal,
  Outbound,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  chartVersions,
  listTags,
  readAddress,
  readJson,
  Registries,
  Session,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { hash } from 'node:crypto';
import { z } from 'zod';

/** A chart in a repository. `version` is a version or a range. */
export interface ChartReference {
  name: string;
  repository: string;
  version: string;
}

export interface PackagedChart {
  version: string;
  archive: Buffer;
}

export interface DownloadContext {
  registries: Registries;
  outbound: Outbound;
  signal: AbortSignal;
}

const ARCHIVE_REQUEST = {
  maxBytes: 20 * 1024 * 1024,
  timeoutMs: 60_000,
  encoding: 'base64',
} as const;

const CHART_LAYERS = [
  'application/vnd.cncf.helm.chart.content.v1.tar+gzip',
  // Helm before 3.7.
  'application/tar+gzip',
];

const EXACT_VERSION = /^v?\d+\.\d+\.\d+([-+][\w.+-]{1,100})?$/;

const manifestSchema = z.object({
  layers: z.array(
    z.object({
      mediaType: z.string(),
      digest: z.string().regex(/^sha256:[0-9a-f]{64}$/),
    }),
  ),
});

const entrySchema = z.object({
  version: z.string().regex(/^[\w.+-]{1,128}$/),
  urls: z.array(z.string()).min(1),
  digest: z.string().catch(''),
  removed: z.literal(false).optional(),
});

/**
 * Downloads the highest matching version of a chart, within the pipeline's
 * grants.
 */
export async function downloadChart(
  chart: ChartReference,
  context: DownloadContext,
): Promise<PackagedChart> {
  try {
    if (chart.repository.startsWith('oci://')) {
      const url = `${chart.repository.replace(/\/+$/, '')}/${chart.name}`;
      return await fromRegistry(url, chart.version, context);
    }
    if (/^https?:\/\//.test(chart.repository)) {
      return await fromIndex(chart, context);
    }
    throw new TerminalError(
      'Unsupported repository. Use an https://, oci:// or file:// URL instead of a repository name or plugin.',
    );
  } catch (error) {
    context.signal.throwIfAborted();
    const message = `Could not download the chart ${chart.name}: ${
      (error as Error).message
    }`;
    throw new (isTerminal(error) ? TerminalError : Error)(message, {
      cause: error,
    });
  }
}

/** Whether a version is the given one, or in the given range. */
export function satisfies(version: string, range: string): boolean {
  const parsed = readVersion(version);
  return (
    version === range ||
    (parsed !== undefined && isInVersionRange(parsed, range || '*'))
  );
}

function selectVersion(versions: string[], range: string): string {
  if (versions.includes(range)) {
    return range;
  }
  if (readVersionRange(range || '*') === null) {
    throw new TerminalError(
      `Invalid version '${range}'. Use a version such as 1.2.3, or a range such as ^1.2.0.`,
    );
  }
  const keyOf = (version: string) => readVersion(version)?.key ?? '';
  const highest = versions
    .filter(version => /^v?\d[\w.+-]*$/.test(version))
    .filter(version => satisfies(version, range))
    .sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
    .at(-1);
  if (highest === undefined) {
    throw noSuchVersion(range);
  }
  return highest;
}

/** Not terminal, because the version may be published in a moment. */
function noSuchVersion(range: string): Error {
  return new Error(
    `No version matches '${range}'. Correct the version, or publish it.`,
  );
}

async function fromRegistry(
  url: string,
  range: string,
  context: DownloadContext,
): Promise<PackagedChart> {
  const { session, api } = await openRegistry(url, context);
  // Tags cannot contain the `+` of a version, so Helm replaces it with `_`.
  const version = EXACT_VERSION.test(range)
    ? range
    : selectVersion(
        (await listTags(session, api)).map(tag => tag.replaceAll('_', '+')),
        range,
      );
  const response = await session.findOrConfirmMissing(
    `${api}/manifests/${version.replaceAll('+', '_')}`,
    { headers: { accept: 'application/vnd.oci.image.manifest.v1+json' } },
  );
  if (!response) {
    throw noSuchVersion(range);
  }
  const layer = readJson(response, manifestSchema, 'a manifest').layers.find(
    ({ mediaType }) => CHART_LAYERS.includes(mediaType),
  );
  if (!layer) {
    throw new TerminalError(
      `Version ${version} is not a Helm chart. Check the repository and the name.`,
    );
  }
  const blob = await session.find(
    `${api}/blobs/${layer.digest}`,
    ARCHIVE_REQUEST,
  );
  return { version, archive: verified(blob?.body, layer.digest) };
}

/**
 * An `oci://` URL does not name a protocol. It means https, unless only its
 * `http://` form is granted.
 */
async function openRegistry(
  url: string,
  context: DownloadContext,
): Promise<{ session: Session; api: string }> {
  const open = async (name: string) => {
    const address = readAddress(name);
    if (!address) {
      throw new TerminalError(
        'Invalid repository. Use a URL such as oci://ghcr.io/acme/charts.',
      );
    }
    const session = await context.registries.open(address.url, context);
    return { session, api: address.api };
  };
  return open(url).catch(error =>
    isTerminal(error)
      ? open(url.replace(/^oci:/, 'http:')).catch(() => Promise.reject(error))
      : Promise.reject(error),
  );
}

async function fromIndex(
  { name, repository, version: range }: ChartReference,
  context: DownloadContext,
): Promise<PackagedChart> {
  const base = repository.replace(/\/+$/, '');
  const session = await context.registries.open(base, context);
  const entries = await chartVersions(session, base, name, readEntry);
  const versions = entries.map(entry => entry.version);
  const version = selectVersion(versions, range);
  const { urls, digest } = entries[versions.indexOf(version)];
  if (urls[0].startsWith('oci://')) {
    const image = urls[0].replace(/:[^/]*$/, '');
    return fromRegistry(image, version, context);
  }
  if (!URL.canParse(urls[0], `${base}/`)) {
    throw new TerminalError('The index has an invalid URL for this version.');
  }
  const url = new URL(urls[0], `${base}/`);
  // An index may name any URL, so one outside the repository needs its own
  // grant and gets only that grant's credentials.
  const source = url.href.startsWith(new URL(`${base}/`).href)
    ? session
    : await context.registries.open(url.origin + url.pathname, context);
  source.usePreemptiveAuth();
  const response = await source.find(url.href, ARCHIVE_REQUEST);
  return { version, archive: verified(response?.body, digest) };
}

function readEntry(entry: unknown) {
  const { data } = entrySchema.safeParse(entry);
  return data ? [data] : [];
}

function verified(base64: string | undefined, digest: string): Buffer {
  if (base64 === undefined) {
    throw new Error(
      'The repository lists the version, but does not serve its archive. Publish it again.',
    );
  }
  const archive = Buffer.from(base64, 'base64');
  const [expected] = /[0-9a-f]{64}$/.exec(digest) ?? [];
  if (expected && expected !== hash('sha256', archive)) {
    throw new Error(
      'The archive does not match its digest. Publish the chart again.',
    );
  }
  return archive;
}

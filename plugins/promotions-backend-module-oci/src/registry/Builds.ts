import {
  readJson,
  Session,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import {
  digestOfTag,
  digestSchema,
  MANIFEST_HEADERS,
  verifyDigest,
} from './manifests';
import { annotations, Provenance, provenanceOf } from './provenance';

/** The image or chart that a tag points at. */
export interface Build extends Provenance {
  digest: string;
  kind: 'image' | 'chart' | 'other';
  /** Such as `linux/arm/v7`. */
  platforms: string[];
}

const CHART = 'application/vnd.cncf.helm.config.v1+json';
const IMAGES = [
  'application/vnd.oci.image.config.v1+json',
  'application/vnd.docker.container.image.v1+json',
];

const text = z.string().optional().catch(undefined);
const platformSchema = z.object({
  os: text,
  architecture: text,
  variant: text,
});
const manifestSchema = z.object({
  schemaVersion: z.number(),
  annotations,
  config: z
    .object({ mediaType: z.string().catch(''), digest: digestSchema })
    .nullish(),
  manifests: z
    .array(
      z.object({ digest: digestSchema, platform: platformSchema.nullish() }),
    )
    .nullish(),
});
const configSchema = platformSchema.extend({
  created: text,
  annotations,
  config: z.object({ Labels: annotations }).nullish(),
});

/**
 * Reads the builds of one repository. Caches their metadata and never downloads
 * layers.
 */
export class Builds {
  constructor(
    private readonly session: Session,
    private readonly api: string,
  ) {}

  digestOf(tag: string): Promise<string | undefined> {
    return digestOfTag(this.session, this.api, tag);
  }

  /** @returns undefined if the build is missing or incomplete */
  async read(digest: string): Promise<Build | undefined> {
    const key = `${this.api}@${digest}`;
    const build =
      this.session.cache.get<Build>(key) ?? (await this.#download(digest));
    if (build) {
      this.session.cache.set(key, build);
    }
    return build;
  }

  async #download(digest: string): Promise<Build | undefined> {
    const top = await this.#manifest(digest);
    // BuildKit lists its attestations as images for `unknown/unknown`.
    const listed =
      top?.manifests?.filter(({ platform }) => platform?.os !== 'unknown') ??
      [];
    const manifest =
      listed.length > 0 ? await this.#manifest(listed[0].digest) : top;
    if (!top || !manifest) {
      return undefined;
    }
    if (!manifest.config) {
      return { digest, kind: 'other', platforms: [] };
    }
    const { mediaType } = manifest.config;
    // Other artifacts, such as Flux's, have only annotations.
    const config = [CHART, ...IMAGES].includes(mediaType)
      ? await this.#config(manifest.config.digest)
      : configSchema.parse({});
    return (
      config && {
        digest,
        kind: mediaType === CHART ? 'chart' : 'image',
        platforms: [
          config,
          ...listed.flatMap(({ platform }) => platform ?? []),
        ].map(platformName),
        ...provenanceOf(
          {
            ...config.config?.Labels,
            ...config.annotations,
            ...manifest.annotations,
            ...top.annotations,
          },
          config.created,
        ),
      }
    );
  }

  async #manifest(digest: string) {
    const response = await this.session.find(
      `${this.api}/manifests/${digest}`,
      { headers: MANIFEST_HEADERS },
    );
    const manifest =
      response && readJson(response, manifestSchema, 'a manifest');
    // A schema 1 digest excludes the signatures, so it cannot be verified. Such
    // a manifest counts as `other`.
    if (response && (manifest?.config || manifest?.manifests)) {
      verifyDigest(response.body, digest);
    }
    return manifest;
  }

  async #config(digest: string) {
    const response = await this.session.find(`${this.api}/blobs/${digest}`);
    if (!response) {
      return undefined;
    }
    const config = readJson(response, configSchema, 'an image configuration');
    verifyDigest(response.body, digest);
    return config;
  }
}

function platformName({
  os,
  architecture,
  variant,
}: z.infer<typeof platformSchema>): string {
  return [os, architecture, variant || (architecture === 'arm64' && 'v8')]
    .filter(Boolean)
    .join('/');
}

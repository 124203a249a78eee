import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  Address,
  nextPageQuery,
  readJson,
  Session,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Readable } from 'node:stream';
import { z } from 'zod';
import {
  digestOfTag,
  digestSchema,
  isDigest,
  MANIFEST_HEADERS,
  OCI_INDEX,
  sha256Digest,
  verifyDigest,
} from './manifests';

const annotations = z.record(z.string(), z.string()).nullish();

const descriptorSchema = z.looseObject({
  mediaType: z.string().optional(),
  digest: digestSchema,
  size: z.number().int().nonnegative(),
  annotations,
  urls: z.array(z.string()).nullish(),
});

const manifestSchema = z.looseObject({
  schemaVersion: z.number(),
  mediaType: z.string().optional(),
  annotations,
  config: descriptorSchema.nullish(),
  layers: z.array(descriptorSchema).nullish(),
  manifests: z.array(descriptorSchema).nullish(),
});

export type Descriptor = z.infer<typeof descriptorSchema>;

/** The manifest of an image or other artifact, or an index. */
export interface Manifest {
  digest: string;
  mediaType: string;
  /** The exact text, which determines the digest. */
  body: string;
  content: z.infer<typeof manifestSchema>;
}

/** The manifests that refer to another one, such as its signatures. */
export interface Referrers {
  descriptors: Descriptor[];
  /** The tag that lists them, if the registry has no referrers API. */
  fallbackTag?: string;
}

/** The responses of registries that have no referrers API. */
const NO_REFERRERS_API = [400, 404, 405, 406];
const MAX_REFERRER_PAGES = 10;

/**
 * The tag under which an attachment of a manifest is stored.
 *
 * @param suffix - cosign's, such as `.sig`. Omit it for the list of referrers
 */
export function attachmentTag(digest: string, suffix = ''): string {
  const [algorithm, hex] = digest.split(':');
  return `${algorithm}-${hex.slice(0, 64)}${suffix}`;
}

/** Reads the manifests and blobs of one repository, without a cache. */
export class Repository {
  constructor(
    protected readonly session: Session,
    readonly address: Address,
  ) {}

  /** @param reference - a tag or digest */
  digestOf(reference: string): Promise<string | undefined> {
    return digestOfTag(this.session, this.address.api, reference);
  }

  /**
   * Like `digestOf`, but returns undefined only if the registry states that the
   * tag does not exist. That requires a `GET`, because `HEAD` has no error code.
   */
  async resolveTag(tag: string): Promise<string | undefined> {
    const digest = await this.digestOf(tag);
    if (digest) {
      return digest;
    }
    const response = await this.session.findOrConfirmMissing(
      `${this.address.api}/manifests/${tag}`,
      { headers: MANIFEST_HEADERS },
    );
    return response && sha256Digest(response.body);
  }

  /** @param reference - a tag or digest */
  async manifest(reference: string): Promise<Manifest | undefined> {
    const response = await this.session.find(
      `${this.address.api}/manifests/${reference}`,
      { headers: MANIFEST_HEADERS },
    );
    if (!response) {
      return undefined;
    }
    const { body, headers } = response;
    const content = readJson(response, manifestSchema, 'a manifest');
    if (content.schemaVersion !== 2) {
      throw new TerminalError(
        `${reference} has the obsolete manifest schema ${content.schemaVersion}. Push it again with a current tool.`,
      );
    }
    const digest = isDigest(reference) ? reference : sha256Digest(body);
    verifyDigest(body, digest);
    const mediaType = content.mediaType ?? headers['content-type'];
    return { digest, mediaType, body, content };
  }

  async referrers(digest: string): Promise<Referrers> {
    const descriptors: Descriptor[] = [];
    let query = '';
    for (let page = 0; page < MAX_REFERRER_PAGES; page++) {
      const response = await this.session.send(
        `${this.address.api}/referrers/${digest}${query}`,
        { headers: { accept: OCI_INDEX } },
      );
      if (NO_REFERRERS_API.includes(response.status)) {
        const fallbackTag = attachmentTag(digest);
        const index = await this.manifest(fallbackTag);
        return { descriptors: index?.content.manifests ?? [], fallbackTag };
      }
      const list =
        this.session.found(response) &&
        readJson(response, manifestSchema, 'a list of referrers');
      descriptors.push(...(list?.manifests ?? []));
      const next = nextPageQuery(response);
      if (!next) {
        return { descriptors };
      }
      query = next;
    }
    throw new TerminalError(
      `${digest} has more than ${MAX_REFERRER_PAGES} pages of referrers. Delete old signatures and attestations.`,
    );
  }

  /** Reads a small blob. */
  async text(digest: string): Promise<string | undefined> {
    const url = `${this.address.api}/blobs/${digest}`;
    const response = await this.session.find(url);
    if (response) {
      verifyDigest(response.body, digest);
    }
    return response?.body;
  }

  /** The caller must read the stream to its end, or destroy it. */
  async openBlob(digest: string): Promise<Readable> {
    const response = await this.session.find(
      `${this.address.api}/blobs/${digest}`,
      { stream: true },
    );
    if (!response?.stream) {
      throw new Error(
        `Blob ${digest} is missing in ${this.address.url}. Push the image or chart again.`,
      );
    }
    return response.stream;
  }
}

import {
  GrantedRepository,
  OutboundRequest,
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  Address,
  parseJson,
  Session,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { Descriptor, Manifest, Repository } from '../registry/Repository';

/** Registries check all blobs of a manifest before they respond. */
const WRITE_TIMEOUT_MS = 60_000;
/** In practice, the step's timeout ends an upload. */
const UPLOAD_TIMEOUT_MS = 24 * 60 * 60_000;
/** How registries refuse to move an immutable tag, such as ECR's 400 and Harbor's 412. */
const IMMUTABLE_STATUSES = [400, 403, 405, 409, 412];

/** Only the code is shown, because a proxy may echo credentials in the text. */
const errorsSchema = z.object({
  errors: z.array(z.object({ code: z.string().regex(/^[A-Z_]{1,40}$/) })),
});

/** A repository that is open for writing. */
export class Destination extends Repository {
  /** Whether a manifest or tag was written. */
  hasChanged = false;
  /** The attachment tags that the registry refused to move. */
  readonly outdatedTags: string[] = [];

  constructor(
    session: Session,
    address: Address,
    private readonly options: {
      granted: GrantedRepository;
      /** Path of the source, if it is in the same registry. */
      mountFrom?: string;
    },
  ) {
    super(session, address);
  }

  /** @throws TerminalError if another environment owns the tag or digest */
  assertWritable(reference: string): void {
    const { granted } = this.options;
    const refusal = granted.refusal?.({ branch: reference, paths: [] });
    if (refusal) {
      throw new TerminalError(refusal);
    }
  }

  /** @param reference - a tag, or the digest of the manifest */
  async putManifest(
    reference: string,
    { mediaType, body }: Pick<Manifest, 'mediaType' | 'body'>,
  ): Promise<void> {
    await this.#put(`${this.address.api}/manifests/${reference}`, {
      headers: { 'content-type': mediaType },
      body,
    });
    this.hasChanged = true;
  }

  /**
   * Like `putManifest`, but if the tag exists and is immutable, adds it to
   * `outdatedTags` instead of failing.
   */
  async putAttachment(
    tag: string,
    manifest: Pick<Manifest, 'mediaType' | 'body'>,
  ): Promise<void> {
    try {
      await this.putManifest(tag, manifest);
    } catch (error) {
      const { status = 0 } = error as { status?: number };
      if (!IMMUTABLE_STATUSES.includes(status) || !(await this.digestOf(tag))) {
        throw error;
      }
      this.outdatedTags.push(tag);
    }
  }

  /** Mounts or streams a blob, unless it is already there. */
  async copyBlob(source: Repository, blob: Descriptor): Promise<void> {
    const { digest, size } = blob;
    const url = `${this.address.api}/blobs/${digest}`;
    if (await this.session.find(url, { method: 'HEAD' })) {
      return;
    }
    const location = await this.#startUpload(digest);
    if (!location) {
      return;
    }
    const stream = await source.openBlob(digest);
    try {
      // The registry verifies the digest. The location's query stays as it is,
      // because it may be signed.
      await this.#put(
        `${location.href}${location.search ? '&' : '?'}digest=${digest}`,
        {
          headers: { 'content-type': 'application/octet-stream' },
          upload: { size, content: stream },
          timeoutMs: UPLOAD_TIMEOUT_MS,
        },
      );
    } finally {
      stream.destroy();
    }
  }

  /** @returns undefined if the blob was mounted */
  async #startUpload(digest: string): Promise<URL | undefined> {
    const { mountFrom } = this.options;
    const url = `${this.address.api}/blobs/uploads/`;
    const post = (query = '') =>
      this.session.send(url + query, {
        method: 'POST',
        timeoutMs: WRITE_TIMEOUT_MS,
      });
    const mount = mountFrom
      ? await post(`?mount=${digest}&from=${mountFrom}`)
      : undefined;
    if (mount?.status === 201) {
      return undefined;
    }
    // A registry that cannot mount should start an upload, but some fail.
    const response = mount?.status === 202 ? mount : await post();
    const { location } = response.headers;
    if (response.status !== 202 || !location) {
      throw this.#rejection(response);
    }
    return new URL(location, url);
  }

  async #put(url: string, request: OutboundRequest): Promise<void> {
    const response = await this.session.send(url, {
      method: 'PUT',
      timeoutMs: WRITE_TIMEOUT_MS,
      ...request,
    });
    if (response.status !== 201) {
      throw this.#rejection(response);
    }
  }

  #rejection({ status, body }: OutboundResponse): Error {
    const code = errorsSchema.safeParse(parseJson(body)).data?.errors[0]?.code;
    const advice = [401, 403].includes(status)
      ? "Ask an administrator whether the grant's `credentials` have push access."
      : 'Check that the repository exists, and its rules for quotas and immutable tags.';
    const error = new Error(
      `${this.address.url} rejected the push (HTTP ${status}${
        code ? `, ${code}` : ''
      }). ${advice}`,
    );
    return Object.assign(error, { status });
  }
}

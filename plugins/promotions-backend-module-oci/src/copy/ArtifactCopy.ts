import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { isDeepStrictEqual } from 'node:util';
import { OCI_INDEX } from '../registry/manifests';
import {
  attachmentTag,
  Descriptor,
  Manifest,
  Repository,
} from '../registry/Repository';
import { Destination } from './Destination';

/** Platforms, signatures and attestations together. */
const MAX_MANIFESTS = 1000;
const PARALLEL_BLOBS = 4;
const COSIGN_SUFFIXES = ['.sig', '.att', '.sbom'];

/**
 * Copies a manifest with everything that it contains and that is attached to
 * it. Skips what the destination has, so it continues an interrupted copy.
 */
export class ArtifactCopy {
  readonly #visited = new Set<string>();

  constructor(
    private readonly source: Repository,
    private readonly destination: Destination,
  ) {}

  async copy(manifest: Manifest): Promise<void> {
    const { digest, content } = manifest;
    if (this.#visited.has(digest)) {
      return;
    }
    if (this.#visited.add(digest).size > MAX_MANIFESTS) {
      throw new TerminalError(
        `The copy exceeds the limit of ${MAX_MANIFESTS} manifests. Delete old signatures and attestations.`,
      );
    }
    for (const child of content.manifests ?? []) {
      // Skip a platform that only the destination still has. The source's retention
      // rules can delete the manifests of an index while they keep the index.
      const isOnlyCopied =
        !(await this.source.digestOf(child.digest)) &&
        (await this.destination.digestOf(child.digest));
      if (!isOnlyCopied) {
        await this.copy(await requireManifest(this.source, child.digest));
      }
    }
    if (!(await this.destination.digestOf(digest))) {
      await this.#copyBlobs(manifest);
      await this.destination.putManifest(digest, manifest);
    }
    for (const suffix of COSIGN_SUFFIXES) {
      await this.#copyCosignTag(attachmentTag(digest, suffix));
    }
    await this.#copyReferrers(digest);
  }

  async #copyBlobs({ content: { config, layers } }: Manifest): Promise<void> {
    // Layers with `urls`, such as Windows base layers, are not in the registry.
    const blobs = [...(config ? [config] : []), ...(layers ?? [])].filter(
      ({ urls }) => !urls?.length,
    );
    const queue = new Map(blobs.map(blob => [blob.digest, blob])).values();
    const work = async () => {
      for (const blob of queue) {
        await this.destination.copyBlob(this.source, blob);
      }
    };
    await Promise.all(Array.from({ length: PARALLEL_BLOBS }, work));
  }

  /** Each layer is a signature. Those that only the destination has are kept. */
  async #copyCosignTag(tag: string): Promise<void> {
    const manifest = await this.source.manifest(tag);
    if (!manifest) {
      return;
    }
    const layers = manifest.content.layers ?? [];
    const existing = (await this.destination.manifest(tag))?.content.layers;
    if (without(layers, existing ?? []).length === 0) {
      return;
    }
    const kept = without(existing ?? [], layers);
    const merged = { ...manifest.content, layers: [...layers, ...kept] };
    await this.#copyBlobs(manifest);
    await this.destination.putAttachment(tag, {
      mediaType: manifest.mediaType,
      body: kept.length > 0 ? JSON.stringify(merged) : manifest.body,
    });
  }

  async #copyReferrers(digest: string): Promise<void> {
    const copied: Descriptor[] = [];
    for (const referrer of (await this.source.referrers(digest)).descriptors) {
      // The fallback tag may still list a deleted referrer.
      const manifest = await this.source.manifest(referrer.digest);
      if (manifest) {
        await this.copy(manifest);
        copied.push(referrer);
      }
    }
    if (copied.length === 0) {
      return;
    }
    const { descriptors, fallbackTag } =
      await this.destination.referrers(digest);
    const unlisted = copied.filter(
      referrer => !descriptors.some(it => it.digest === referrer.digest),
    );
    if (fallbackTag && unlisted.length > 0) {
      await this.destination.putAttachment(fallbackTag, {
        mediaType: OCI_INDEX,
        body: JSON.stringify({
          schemaVersion: 2,
          mediaType: OCI_INDEX,
          manifests: [...descriptors, ...unlisted],
        }),
      });
    }
  }
}

/** @param reference - a tag or digest */
export async function requireManifest(
  repository: Repository,
  reference: string,
): Promise<Manifest> {
  const manifest = await repository.manifest(reference);
  if (!manifest) {
    throw new TerminalError(
      `${reference} not found in ${repository.address.url}. Check that it was pushed, and that no registry policy blocks it.`,
    );
  }
  return manifest;
}

/** Signatures of one payload share its digest, and differ in annotations. */
function without(layers: Descriptor[], others: Descriptor[]): Descriptor[] {
  return layers.filter(
    it => !others.some(other => isDeepStrictEqual(it, other)),
  );
}

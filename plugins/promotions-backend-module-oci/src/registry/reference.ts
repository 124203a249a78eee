import {
  ChartArtifact,
  ImageArtifact,
} from '@promotions/backstage-plugin-promotions-common';
import { splitImage } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Address,
  readAddress,
  TAG,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isDigest, tagOfVersion } from './manifests';

/** An image or chart in a registry. */
export interface Reference {
  address: Address;
  tag?: string;
  digest?: string;
}

/** Parses `repository[:tag][@digest]`. Returns undefined if it is invalid. */
export function readReference(text: string): Reference | undefined {
  const { repository, tag: version, digest } = splitImage(text);
  const address = readAddress(repository);
  const tag = version && tagOfVersion(version);
  return address &&
    (tag === undefined || TAG.test(tag)) &&
    (digest === undefined || isDigest(digest))
    ? { address, tag, digest }
    : undefined;
}

/**
 * Formats an artifact for `readReference`. An image without a digest is invalid
 * there, because its tag may have moved.
 */
export function referenceOf(
  artifact: ImageArtifact | ChartArtifact,
  repository = artifact.repository,
): string {
  if (artifact.kind === 'chart') {
    return `${repository}:${artifact.version}`;
  }
  const { tag, digest = '' } = artifact;
  return `${repository}${tag ? `:${tag}` : ''}@${digest}`;
}

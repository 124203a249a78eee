import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  imagesIn,
} from '@promotions/backstage-plugin-promotions-common/engine';

/** An image's digest as a whole value, or after its tag. */
const DIGEST =
  /(?:^|(?<=(?:tag|version) ?\}\})@)\$\{\{\s*freight\.images(?:\.|\[['"])([\w.-]+)(?:['"]\])?\.digest\s*\}\}$/;

/**
 * Removes the digests that a baseline lacks from a step's configuration, so that
 * the step clears them. The release's digest would otherwise override the tag.
 */
export function withoutMissingDigests<T>(
  uses: string,
  config: T,
  freight: Freight[],
): T {
  const names = imagesIn(freight.filter(it => it.createdBy === ENGINE_ACTOR))
    .filter(({ digest }) => !digest)
    .map(({ name }) => name);
  const empty = uses === 'kustomize-set-image' ? undefined : '';
  const clear = (_key: string, value: unknown) =>
    typeof value === 'string' && names.includes(DIGEST.exec(value)?.[1] ?? '')
      ? value.replace(DIGEST, '') || empty
      : value;
  return names.length > 0 ? JSON.parse(JSON.stringify(config, clear)) : config;
}

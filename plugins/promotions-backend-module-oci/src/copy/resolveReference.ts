import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { withoutScheme } from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { readAddress } from '@promotions/backstage-plugin-promotions-node/internal';
import { readReference, Reference, referenceOf } from '../registry/reference';

export interface ResolvedReference extends Reference {
  /** Identifies an earlier copy: a digest, or the version of a chart. */
  copy?: string;
}

/**
 * Resolves a reference. Without a tag or digest, it means the image or chart
 * that the version has from that repository.
 */
export function resolveReference(
  text: string,
  freight: Freight[],
): ResolvedReference {
  const written = readReference(text)!;
  const { address } = written;
  const name = withoutScheme(address.url);
  const artifact = freight
    .flatMap(({ artifacts }) => artifacts)
    .filter(it => it.kind === 'image' || it.kind === 'chart')
    .find(it => withoutScheme(readAddress(it.repository)?.url ?? '') === name);
  const resolved =
    artifact && readReference(referenceOf(artifact, address.url));
  const copy = resolved?.digest ?? resolved?.tag;
  if (written.tag ?? written.digest) {
    const isOfVersion = written.tag === resolved?.tag;
    return {
      ...written,
      copy: written.digest ?? (isOfVersion ? copy : undefined),
    };
  }
  if (!artifact) {
    throw new TerminalError(
      `The version has no image or chart from ${name}. Correct \`from\`, or add a tag or digest to it.`,
    );
  }
  if (!resolved) {
    throw new TerminalError(
      `The version has no valid digest or tag for ${name}. Create it with a digest, or add the tag to \`from\`.`,
    );
  }
  return { ...resolved, copy };
}

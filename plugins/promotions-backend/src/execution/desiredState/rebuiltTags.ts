import {
  Freight,
  ImageArtifact,
} from '@promotions/backstage-plugin-promotions-common';
import { imagesIn } from '@promotions/backstage-plugin-promotions-common/engine';
import type { WorkSession } from '../session/session';
import { markUnwritten } from './plannedWrite';
import { VersionCheckError } from './VersionCheck';

/**
 * Fails a write that changes nothing because the stage holds only a tag, which was
 * pushed again. The targets would keep the earlier image, and the new one would
 * count as deployed.
 *
 * @param values - the values that the stage holds, before and after the write
 * @param lookUp - returns at least the freight that has the tags
 * @throws VersionCheckError
 */
export async function assertNoRebuiltTag(
  session: WorkSession,
  { index, values }: { index: number; values: string[] },
  lookUp: (tags: string[]) => Promise<Freight[]>,
): Promise<void> {
  const { facts, freight, plan } = session;
  const holds = (text = '') =>
    text !== '' && values.some(it => it.includes(text));
  const members = facts.freight.filter(({ id }) => freight.includes(id));
  const unpinned = imagesIn(members).filter(
    ({ tag, digest }) => digest && holds(tag) && !holds(digest),
  );
  if (unpinned.length === 0) {
    return;
  }
  const known = await lookUp(unpinned.map(({ tag }) => tag!));
  const replaced = imagesIn(known.filter(it => plan.replaces?.includes(it.id)));
  const rebuilt = unpinned.find(image =>
    replaced.some(earlier => isRebuildOf(image, earlier)),
  );
  if (rebuilt) {
    const { repository, tag, name } = rebuilt;
    markUnwritten(session, index);
    throw new VersionCheckError(
      `Nothing to deploy: ${repository}:${tag} is a new image, but ${plan.stage.name} holds only its tag, which has not changed. Write the digest of ${name} too, or push the image with a new tag.`,
    );
  }
}

function isRebuildOf(image: ImageArtifact, earlier: ImageArtifact): boolean {
  return (
    image.repository === earlier.repository &&
    image.tag === earlier.tag &&
    earlier.digest !== undefined &&
    image.digest !== earlier.digest
  );
}

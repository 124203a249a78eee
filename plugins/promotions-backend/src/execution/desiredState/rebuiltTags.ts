import {
  Freight,
  ImageArtifact,
} from '@promotions/backstage-plugin-promotions-common';
import {
  imagesIn,
  isHarmless,
  SYNC_STEPS,
} from '@promotions/backstage-plugin-promotions-common/internal';
import type { WorkSession } from '../session/session';
import { markUnwritten } from './plannedWrite';
import { VersionCheckError } from './VersionCheck';

/** Characters that cannot be part of a tag. */
const TAG_SEPARATOR = /[^\w.-]+/;

/** A step's write to the desired state of a stage. */
export interface TagWrite {
  index: number;
  isEmpty: boolean;
  /** Values that the stage holds both before and after the write. */
  unchanged: string[];
  /** Returns the text of everything that the write sets. */
  readWritten(): Promise<string[]>;
}

/**
 * Fails a write that leaves the tag of an image unchanged and lacks its digest,
 * if the tag was pushed again. The targets would keep the earlier image, and the
 * new one would count as deployed.
 *
 * @param lookUp - returns at least the freight that has the tags
 * @throws VersionCheckError
 */
export async function assertNoRebuiltTag(
  session: WorkSession,
  { index, isEmpty, unchanged, readWritten }: TagWrite,
  lookUp: (tags: string[]) => Promise<Freight[]>,
): Promise<void> {
  const { facts, freight, plan, promotion } = session;
  const members = facts.freight.filter(({ id }) => freight.includes(id));
  const words = unchanged.flatMap(splitIntoWords);
  const unpinned = imagesIn(members).filter(
    image =>
      image.digest &&
      words.includes(image.tag!) &&
      !hasDigest(unchanged, image),
  );
  // A rollback must restore the other images, even if it cannot restore this one.
  const isPartialRollback = promotion?.rollback && !isEmpty;
  if (
    unpinned.length === 0 ||
    isPartialRollback ||
    mayRestartLater(session, index)
  ) {
    return;
  }
  const known = await lookUp(unpinned.map(({ tag }) => tag!));
  const replaced = imagesIn(known.filter(it => plan.replaces?.includes(it.id)));
  const rebuilt = unpinned.filter(image =>
    replaced.some(earlier => isRebuildOf(image, earlier)),
  );
  const written = rebuilt.length > 0 ? await readWritten() : [];
  const undeployed = rebuilt.find(image => !hasDigest(written, image));
  if (undeployed) {
    const { repository, tag, name } = undeployed;
    markUnwritten(session, index);
    throw new VersionCheckError(
      `Cannot deploy ${repository}:${tag}: it is a new image, but ${plan.stage.name} holds only its tag, which has not changed. Write the digest of ${name} too, or push the image with a new tag.`,
    );
  }
}

export function splitIntoWords(text: string): string[] {
  return text.split(TAG_SEPARATOR).filter(Boolean);
}

/** Some charts take the digest without its algorithm. */
function hasDigest(texts: string[], { digest }: ImageArtifact): boolean {
  const hash = digest!.split(':').at(-1)!;
  return texts.some(text => text.includes(hash));
}

/**
 * Whether a later step, such as a Job or an HTTP call, may make the target pull the
 * tag again. A sync does not: it finds nothing to change.
 */
function mayRestartLater({ plan, host }: WorkSession, index: number): boolean {
  const { steps } = plan.stage.promotion;
  const own = steps[index].target;
  return steps
    .slice(index + 1)
    .filter(({ target = own }) => own === undefined || target === own)
    .some(
      ({ uses, with: config }) =>
        !SYNC_STEPS.includes(uses) && !isHarmless(host.runner(uses), config),
    );
}

function isRebuildOf(image: ImageArtifact, earlier: ImageArtifact): boolean {
  return (
    image.repository === earlier.repository &&
    image.tag === earlier.tag &&
    earlier.digest !== undefined &&
    image.digest !== earlier.digest
  );
}

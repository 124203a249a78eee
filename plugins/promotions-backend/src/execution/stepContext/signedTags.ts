import {
  imagesIn,
  readsDigest,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StepContext,
  StepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  PlannedPush,
  TaggedImage,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { definitionOf } from '../../engine/work/work';
import { valuesInDocuments } from '../desiredState/findReferences';
import { Mention, mentionsIn, Role, scanPush } from '../desiredState/mentions';
import type { WorkSession } from '../session/session';

/*
 * A signature covers a digest. If a stage requires one and writes only the tag,
 * the tag must still point to that digest when it is written.
 */

type Context = StepContext<unknown>;

/** Checks the tags in the files that a step is about to push. */
export async function checkPushedTags(
  session: WorkSession,
  context: Context,
  push: PlannedPush,
): Promise<void> {
  for (const image of signedImages(session, context)) {
    const { after: mentions } = await scanPush(push);
    const isPinned = mentions.some(
      it => it.role === Role.Image && it.value.includes(image.digest),
    );
    if (
      isPinned
        ? hasUnpinnedImage(mentions, image)
        : mentions.some(it => it.value.includes(image.tag))
    ) {
      await assertUnmoved(session, context, image);
    }
  }
}

/** Checks the tags in the configuration of a step that deploys without git. */
export async function checkConfiguredTags(
  session: WorkSession,
  context: Context,
  { index, runner }: { index: number; runner: StepRunner },
): Promise<void> {
  const writes =
    runner.writes?.(definitionOf(session, index).with) ??
    (runner.files ? 'files' : 'resources');
  // A step that has an output is polling for what it has already started.
  if (
    writes !== 'resources' ||
    runner.passive ||
    runner.pure ||
    context.lastOutput
  ) {
    return;
  }
  for (const image of signedImages(session, context)) {
    const mentions = mentionsIn('', [...valuesInDocuments([context.config])]);
    const isPinned = readsDigest(
      session.plan.stage.promotion.steps.slice(0, index + 1),
    );
    if (
      isPinned
        ? hasUnpinnedImage(mentions, image)
        : JSON.stringify(context.config).includes(image.tag)
    ) {
      await assertUnmoved(session, context, image);
    }
  }
}

/**
 * Whether an image is referenced by its tag without the digest. Where the
 * digest is written too, it does not matter whether the tag has moved.
 */
function hasUnpinnedImage(mentions: Mention[], { tag, digest }: TaggedImage) {
  return mentions.some(
    ({ role, value, path }) =>
      role === Role.Image &&
      value.includes(tag) &&
      !value.includes(digest) &&
      // The digest can also be a separate value, such as `IMAGE_DIGEST` beside `IMAGE_TAG`.
      !mentions.some(
        it => it.path === path && it.role === role && it.value === digest,
      ),
  );
}

/** An image that an earlier step has copied is deployed from its destination. */
function signedImages(
  { promotion, task, facts, freight }: WorkSession,
  { state }: Context,
): TaggedImage[] {
  const isRequired = promotion?.decision.requirements.some(
    ({ kind, details }) => kind === 'check' && details?.uses === 'signature',
  );
  const members = facts.freight.filter(({ id }) => freight.includes(id));
  return (isRequired && !task ? imagesIn(members) : []).flatMap(image => {
    const copy = Object.values(state).findLast(
      it =>
        it?.digest === image.digest &&
        String(it.tag).includes(`${image.tag}`) &&
        it.repository,
    );
    return image.tag && image.digest ? ((copy ?? image) as TaggedImage) : [];
  });
}

async function assertUnmoved(
  { host, pipelineId }: WorkSession,
  { logger }: Context,
  image: TaggedImage,
): Promise<void> {
  const name = `${image.repository}:${image.tag}`;
  logger.warn(
    `${name} is deployed without its digest, so the signature does not cover a later push to the tag.`,
  );
  const target = await host.lookUpTag?.(pipelineId, image).catch(cause => {
    throw new Error(
      `Cannot confirm that ${name} is the signed image. ${cause.message}`,
      { cause },
    );
  });
  // An index that lists the signed image can also list unsigned ones.
  if (host.lookUpTag && target?.digest !== image.digest) {
    const actual = target
      ? `points to ${target.digest}`
      : 'is not in the registry';
    throw new TerminalError(
      `${name} ${actual}, but the signature was checked for ${image.digest}. Restore the tag, or deploy by digest.`,
    );
  }
}

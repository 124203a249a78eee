import {
  imagesIn,
  readsDigest,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  StepContext,
  StepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  PlannedPush,
  TaggedImage,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { definitionOf } from '../../engine/work/work';
import { pushesToGit } from '../desiredState/destinations';
import { findReferences } from '../desiredState/findReferences';
import type { WorkPass } from '../worker/pass';

/*
 * A signature covers a digest. If a stage requires one and writes only the tag,
 * the tag must still point to that digest when it is written.
 */

type Context = StepContext<unknown>;

/** Checks the tags in the files that a step is about to push. */
export async function checkPushedTags(
  pass: WorkPass,
  context: Context,
  { reader, base, head }: PlannedPush,
): Promise<void> {
  for (const image of signedImages(pass, context)) {
    const [files] = await reader.read(
      [head],
      await reader.changedPaths(base, head),
    );
    const hex = image.digest.split(':')[1];
    const references = await Promise.all(
      [...files].map(([path, file]) =>
        findReferences(path, file, value => value.includes(hex)),
      ),
    );
    const isPinned = references
      .flat()
      .some(({ key }) => !key?.includes('annotations'));
    if (
      !isPinned &&
      [...files.values()].some(it => it.text.includes(image.tag))
    ) {
      await assertUnmoved(pass, context, image);
    }
  }
}

/** Checks the tags in the configuration of a step that deploys without git. */
export async function checkConfiguredTags(
  pass: WorkPass,
  context: Context,
  { index, runner }: { index: number; runner: StepRunner },
): Promise<void> {
  const writes = runner.writes?.(definitionOf(pass, index).with) ?? 'resources';
  const deploys = writes === 'resources' && !runner.passive && !runner.pure;
  // A step that has an output is polling for what it has already started.
  if (!deploys || context.lastOutput || pushesToGit(pass.plan.stage)) {
    return;
  }
  const { steps } = pass.plan.stage.promotion;
  for (const image of signedImages(pass, context)) {
    if (
      JSON.stringify(context.config).includes(image.tag) &&
      !readsDigest(steps)
    ) {
      await assertUnmoved(pass, context, image);
    }
  }
}

/** An image that an earlier step has copied is deployed from its destination. */
function signedImages(
  { promotion, task, facts, freight }: WorkPass,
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
  { host, pipelineId }: WorkPass,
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

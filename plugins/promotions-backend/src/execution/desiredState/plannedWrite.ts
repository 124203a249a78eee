import { PlannedPush } from '@promotions/backstage-plugin-promotions-node/internal';
import { WrittenField } from '../../database/promotions/versionFields';
import { messageOf } from '../../lib/messageOf';
import type { WorkSession } from '../session/session';
import { selectorOf } from '../steps/files/listItems';
import { isImageEntry, nodeAt, textOf } from './fieldKeys';
import { declaredPushes } from './declaredPushes';
import { MovedItemError } from './namedFields';
import { PushedRange, recordWrite } from './recordWrite';

export type Declaration = ReturnType<typeof declarationOf>;

/** Returns what the document declares about a push step. */
export function declarationOf(
  { plan: { stage }, facts, host, steps }: WorkSession,
  index: number,
  { repository, branch, clonedBranch }: PlannedPush,
) {
  const { target } = steps[index];
  const pushes = declaredPushes(
    uses => host.runner(uses),
    stage,
    stage.promotion.steps,
    facts,
  ).filter(each => each.target === target);
  const own = pushes.find(({ step }) => step === index);
  return {
    /** Where the change ends up: for a pull request, its target branch. */
    place: {
      stage: stage.name,
      target,
      repository,
      branch: own?.isProposal
        ? (own.destination?.branch ?? clonedBranch)
        : branch,
    },
    fields: own?.fields ?? [],
    /** The fields of all pushes of the target. */
    allFields: pushes.flatMap(({ fields }) => fields),
    isOnlyPush: pushes.length === 1,
  };
}

/**
 * Reads the version fields of a push from its clone.
 *
 * @param staleOrigins - see `VersionCheck.checkPush`
 * @returns undefined if they cannot be read, which does not stop the push
 * @throws MovedItemError
 */
export async function readWrite(
  { facts, freight, host, steps }: WorkSession,
  push: PlannedPush,
  {
    target,
    staleOrigins = [],
    ...known
  }: Pick<PushedRange, 'declared' | 'previous'> & {
    target?: string;
    staleOrigins?: string[];
  },
) {
  const members = facts.freight.filter(({ id }) => freight.includes(id));
  const written = await recordWrite({ ...push, ...known, members }).catch(
    error => {
      host.halt.throwIfAborted();
      host.logger.warn(
        `Failed to read the version fields: ${messageOf(error)}`,
      );
    },
  );
  if (!written) {
    return undefined;
  }
  if (written.refusal) {
    throw new MovedItemError(written.refusal);
  }
  const outputs = steps.filter(it => it.target === target).map(it => it.output);
  const fields = written.fields
    .map(it => withInherited(it, outputs))
    .map(field => {
      const { origin = members[0].origin } = field;
      return members.some(it => it.origin === origin)
        ? { ...field, ineffective: staleOrigins.includes(origin) || undefined }
        : field;
    });
  return { ...written, fields };
}

/**
 * Sets `replaced` for a new image entry of a kustomization. The entry had no earlier value, so
 * this uses the version that the image inherited from the bases, which the step has output.
 */
function withInherited(field: WrittenField, outputs: unknown[]): WrittenField {
  const { key = [], path, replaced } = field;
  const name = isImageEntry(key) && !replaced && selectorOf(key[1])?.value;
  const [inherited] = outputs.flatMap(output => {
    const files = nodeAt(output, ['files']);
    const isSameFile = [files].flat().some(it => `/${it}`.endsWith(`/${path}`));
    return (
      (name && isSameFile && textOf(nodeAt(output, ['inherited', name]))) || []
    );
  });
  return inherited ? { ...field, replaced: inherited } : field;
}

/** Records that a step was stopped before it wrote, so that its end says so. */
export function markUnwritten({ steps }: WorkSession, index: number): void {
  steps[index] = { ...steps[index], left: steps[index].left ?? [] };
}

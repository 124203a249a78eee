import { ConflictError } from '@backstage/errors';
import {
  CreatePromotionRequest,
  Freight,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common';
import { versionIn } from '@promotions/backstage-plugin-promotions-common/engine';
import { stageHasChanged } from './unseen';

/** Why it is not known what a promotion of the members would replace. */
export function whyUnsettled(
  snapshot: PipelineSnapshot,
  stage: string,
  members: string[],
): string | undefined {
  const originOf = (id: string) =>
    snapshot.freight.find(it => it.id === id)?.origin;
  const running = snapshot.promotions
    .filter(it => it.stage === stage && it.phase === 'Running')
    .flatMap(it => it.freight);
  const [coming] = members.flatMap(member =>
    running.filter(id => originOf(id) === originOf(member)),
  );
  return (
    coming &&
    `${versionIn(
      snapshot,
      coming,
    )} is being promoted to ${stage}. Wait for that, or abort it.`
  );
}

/**
 * Who has looked a while ago must not replace a fix that has come since.
 *
 * @throws ConflictError
 */
export function assertReplaces(
  snapshot: PipelineSnapshot,
  { origin }: Freight,
  members: Freight[],
  { stage, replaces }: CreatePromotionRequest,
): void {
  if (replaces === undefined) {
    return;
  }
  const unsettled = whyUnsettled(
    snapshot,
    stage,
    members.map(({ id }) => id),
  );
  if (unsettled) {
    throw new ConflictError(unsettled);
  }
  const id =
    snapshot.current.find(it => it.stage === stage && it.origin === origin)
      ?.freight ?? null;
  const alias = snapshot.freight.find(it => it.id === id)?.alias;
  if (replaces !== id && replaces !== alias) {
    throw stageHasChanged(snapshot, stage, id);
  }
}

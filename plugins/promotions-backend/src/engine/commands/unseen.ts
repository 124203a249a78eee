import { ConflictError } from '@backstage/errors';
import {
  CreatePromotionRequest,
  CurrentFreight,
  Freight,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common';
import { versionIn } from '@promotions/backstage-plugin-promotions-common/engine';

/** What the stage has got of the members' origins since the caller looked. */
function unseen(
  { current, freight }: PipelineSnapshot,
  members: Freight[],
  { stage, seen }: CreatePromotionRequest,
): CurrentFreight[] {
  const isUnseen = (id: string) => {
    const alias = freight.find(it => it.id === id)?.alias;
    return seen?.every(ref => ref !== id && ref !== alias);
  };
  return current.filter(
    it =>
      it.stage === stage &&
      members.some(({ origin }) => origin === it.origin) &&
      isUnseen(it.freight),
  );
}

/** Id of the promotion that has done what is asked for, since the caller looked. */
export function doneMeanwhile(
  snapshot: PipelineSnapshot,
  members: Freight[],
  request: CreatePromotionRequest,
): string | undefined {
  const isThere = ({ id }: Freight) =>
    snapshot.current.some(
      it => it.stage === request.stage && it.freight === id,
    );
  return members.every(isThere)
    ? unseen(snapshot, members, request)[0]?.promotionId
    : undefined;
}

/** @throws ConflictError where it would replace what the caller has not seen */
export function assertSeen(
  snapshot: PipelineSnapshot,
  members: Freight[],
  request: CreatePromotionRequest,
): void {
  const other = unseen(snapshot, members, request).find(
    ({ freight }) => !members.some(({ id }) => id === freight),
  );
  if (other) {
    throw stageHasChanged(snapshot, request.stage, other.freight);
  }
}

/** @param running - id of what it runs now */
export function stageHasChanged(
  snapshot: PipelineSnapshot,
  stage: string,
  running: string | null,
): ConflictError {
  return new ConflictError(
    `The stage ${stage} has changed: it runs ${
      running ? versionIn(snapshot, running) : 'nothing'
    } now. Look at it again before you replace that.`,
  );
}

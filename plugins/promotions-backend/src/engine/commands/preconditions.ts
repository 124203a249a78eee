import { ConflictError } from '@backstage/errors';
import {
  CreatePromotionRequest,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  hasPlanChanged,
  isRollbackPromotion,
  versionIn,
  lacksTurn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { hasStageMoved } from '../../planner/pass/requests';

/** The versions that the caller expects in the stage. */
type Preconditions = Pick<CreatePromotionRequest, 'stage' | 'seen'>;

/** Whether one of the IDs or aliases refers to the freight. */
function isAmong(
  { freight }: PipelineSnapshot,
  refs: string[],
  id: string,
): boolean {
  const alias = freight.find(it => it.id === id)?.alias;
  return refs.some(ref => ref === id || ref === alias);
}

/**
 * Returns the ID of a promotion that has fulfilled the request since the caller
 * read the stage.
 */
export function fulfillingPromotionId(
  snapshot: PipelineSnapshot,
  members: Freight[],
  { stage, seen }: Preconditions,
): string | undefined {
  const currentEntries = snapshot.current.filter(
    it => it.stage === stage && members.some(({ id }) => id === it.freight),
  );
  return seen && currentEntries.length === members.length
    ? currentEntries.find(it => !isAmong(snapshot, seen, it.freight))
        ?.promotionId
    : undefined;
}

/**
 * Returns why promoting the members would undo a promotion that is ahead of it.
 * One that waits for approvals or time, or will never start, does not count,
 * because others may overtake it.
 */
export function inFlightConflict(
  snapshot: PipelineSnapshot,
  stage: string,
  members: string[],
  expected: string[] = [],
): string | undefined {
  const originOf = (id: string) =>
    snapshot.freight.find(it => it.id === id)?.origin;
  const origins = members.map(originOf);
  const incoming = snapshot.promotions
    .filter(it => it.stage === stage)
    .filter(
      it =>
        it.phase === 'Running' ||
        (it.phase === 'Pending' &&
          it.decision.verdict === 'Eligible' &&
          !it.request?.awaitsUpstream &&
          !lacksTurn(snapshot, it) &&
          !hasStageMoved(snapshot, it) &&
          !hasPlanChanged(snapshot, it)),
    )
    .flatMap(promotion => promotion.freight.map(id => ({ id, promotion })))
    .find(
      ({ id }) =>
        origins.includes(originOf(id)) && !isAmong(snapshot, expected, id),
    );
  if (!incoming) {
    return undefined;
  }
  const version = versionIn(snapshot, incoming.id);
  return isRollbackPromotion(incoming.promotion)
    ? `${stage} is being rolled back to ${version}. Wait for that rollback, or abort it.`
    : `${version} is being promoted to ${stage}. Wait for that promotion, or abort it.`;
}

/**
 * Prevents replacing freight that the caller has not seen, whether it is
 * current in the stage or being promoted to it.
 *
 * @throws ConflictError
 */
export function assertStageUnchanged(
  snapshot: PipelineSnapshot,
  members: Freight[],
  { stage, seen }: Preconditions,
): void {
  if (!seen) {
    return;
  }
  const ids = members.map(({ id }) => id);
  const expected = [...seen, ...ids];
  const conflict = inFlightConflict(snapshot, stage, ids, expected);
  if (conflict) {
    throw new ConflictError(conflict);
  }
  const unseen = snapshot.current.find(
    it =>
      it.stage === stage &&
      members.some(({ origin }) => origin === it.origin) &&
      !isAmong(snapshot, expected, it.freight),
  );
  if (unseen) {
    throw new ConflictError(
      `The stage ${stage} has changed and now runs ${versionIn(snapshot, unseen.freight)}. Review it and try again.`,
    );
  }
}

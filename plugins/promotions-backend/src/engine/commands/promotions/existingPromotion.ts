import { ConflictError } from '@backstage/errors';
import {
  type Freight,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hasPromotionEnded,
  memberName,
  PipelineSnapshot,
  promotionNoun,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { PipelineAccess } from '../../changePipeline';

interface PromotionTarget {
  stage: string;
  /** A freight ID, or the IDs of a set. */
  freight: string | string[];
  /** For a retry, the ID of the failed promotion. */
  retryOf?: string;
}

/**
 * Returns the promotion created by an earlier request with the same key.
 *
 * @throws ConflictError if that request was for a different promotion
 */
export async function promotionOfKey(
  { store }: PipelineAccess,
  { pipelineId }: PipelineSnapshot,
  target: PromotionTarget,
  idempotencyKey: string | undefined,
): Promise<Promotion | undefined> {
  const sameKey =
    idempotencyKey === undefined
      ? undefined
      : await store.findPromotionByIdempotencyKey(pipelineId, idempotencyKey);
  if (
    sameKey &&
    (!matchesTarget(sameKey, target) || sameKey.retryOf !== target.retryOf)
  ) {
    throw new ConflictError(
      'The idempotency key was used for another promotion of this pipeline.',
    );
  }
  return sameKey;
}

/** Reads from the store, because a snapshot may omit ended promotions. */
export async function promotionOfId(
  { store }: PipelineAccess,
  id: string | undefined,
): Promise<Promotion | undefined> {
  return id ? (await store.getPromotion(id))?.promotion : undefined;
}

/** Returns the matching promotion that has not ended, if any. */
export function openPromotion(
  { promotions }: PipelineSnapshot,
  target: PromotionTarget,
): Promotion | undefined {
  return promotions.find(
    promotion =>
      matchesTarget(promotion, target) && !hasPromotionEnded(promotion),
  );
}

/** @throws ConflictError, which says what has become of the promotion */
export function findPending(
  snapshot: PipelineSnapshot,
  promotionId: string,
): Promotion {
  const promotion = snapshot.promotions.find(({ id }) => id === promotionId);
  if (promotion?.phase !== 'Pending') {
    throw notPendingError(promotion);
  }
  return promotion;
}

/** @throws ConflictError */
export function assertNotDeclined({ request, message }: Promotion): void {
  if (request?.declined) {
    throw new ConflictError(`${message} It must be requested again first.`);
  }
}

export function notPendingError(promotion: Promotion | undefined) {
  const { phase, message = '' } = promotion ?? {};
  const what = phase === 'Running' ? 'started' : 'ended';
  const why = phase === 'Aborted' ? message : '';
  return new ConflictError(
    `The ${promotionNoun(promotion)} has already ${what}. ${why}`.trim(),
  );
}

function matchesTarget(
  promotion: Promotion,
  { stage, freight }: PromotionTarget,
): boolean {
  return (
    promotion.stage === stage &&
    [freight].flat().every(id => promotion.freight.includes(id))
  );
}

/**
 * Freight may be in only one pending promotion per stage. Otherwise a member
 * could be promoted without its set, using approvals and overrides given for
 * the set.
 *
 * @throws ConflictError
 */
export function assertNonePending(
  { promotions }: PipelineSnapshot,
  stage: string,
  members: Freight[],
): void {
  for (const member of members) {
    const pending = promotions.find(
      item =>
        item.phase === 'Pending' &&
        matchesTarget(item, { stage, freight: member.id }),
    );
    if (pending) {
      throw new ConflictError(
        `${memberName(member)} is already pending for ${stage} in promotion ${
          pending.id
        }. Abort that promotion first.`,
      );
    }
  }
}

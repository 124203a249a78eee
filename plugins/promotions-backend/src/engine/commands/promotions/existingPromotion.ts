import { ConflictError } from '@backstage/errors';
import {
  type Freight,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hasPromotionEnded,
  memberName,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { PipelineAccess } from '../../changePipeline';

interface Wanted {
  stage: string;
  /** Id, or those of a set. */
  freight: string | string[];
}

/**
 * What an earlier request with the same key has made.
 *
 * @throws ConflictError when that was for something else
 */
export async function promotionOfKey(
  { store }: PipelineAccess,
  { pipelineId }: PipelineSnapshot,
  wanted: Wanted,
  idempotencyKey: string | undefined,
): Promise<Promotion | undefined> {
  const sameKey =
    idempotencyKey === undefined
      ? undefined
      : await store.findPromotionByIdempotencyKey(pipelineId, idempotencyKey);
  if (sameKey && !isWanted(sameKey, wanted)) {
    throw new ConflictError(
      'The idempotency key was used for another promotion of this pipeline.',
    );
  }
  return sameKey;
}

/** Also one that has ended, which a snapshot need not have. */
export async function promotionOfId(
  { store }: PipelineAccess,
  id: string | undefined,
): Promise<Promotion | undefined> {
  return id ? (await store.getPromotion(id))?.promotion : undefined;
}

/** One that was requested, and has not ended. */
export function openPromotion(
  { promotions }: PipelineSnapshot,
  wanted: Wanted,
): Promotion | undefined {
  return promotions.find(
    promotion => isWanted(promotion, wanted) && !hasPromotionEnded(promotion),
  );
}

function isWanted(promotion: Promotion, { stage, freight }: Wanted): boolean {
  return (
    promotion.stage === stage &&
    [freight].flat().every(id => promotion.freight.includes(id))
  );
}

/**
 * Freight waits in one promotion at a time: else a member could go without its
 * set, by approvals and overrides that were given for the set.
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
      one =>
        one.phase === 'Pending' && isWanted(one, { stage, freight: member.id }),
    );
    if (pending) {
      throw new ConflictError(
        `${memberName(member)} already waits for ${stage} in the promotion ${
          pending.id
        }. Abort that first.`,
      );
    }
  }
}

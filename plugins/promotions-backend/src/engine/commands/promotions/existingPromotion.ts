import { ConflictError } from '@backstage/errors';
import {
  type Freight,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  memberName,
  PipelineSnapshot,
  promotionNoun,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { hasPromotionEnded } from '../../../planner/pass/state/work';
import { fulfillingPromotionId } from '../preconditions';
import { ResolvedSubmission } from './submission';
import { PipelineAccess } from '../../PipelineAccess';

interface PromotionTarget {
  stage: string;
  /** A freight ID, or the IDs of a set. */
  freight: string | string[];
}

/**
 * Returns the promotion that has already answered the request: the one with the
 * same idempotency key, the one that has delivered the freight since the caller
 * read the stage, or an earlier retry of the same promotion that has started.
 *
 * @throws ConflictError if the key was used for a different promotion
 */
export async function findRepeated(
  submission: ResolvedSubmission,
): Promise<Promotion | undefined> {
  const { access, before, members, intent } = submission;
  const retryOf =
    intent.goal.kind === 'retry' ? intent.goal.failed.id : undefined;
  const fulfilledBy = fulfillingPromotionId(before, members, intent);
  return (
    (await findByKey(submission, retryOf)) ??
    (await promotionOfId(access, fulfilledBy)) ??
    (await findStartedRetry(access, retryOf))
  );
}

/** A pending one is joined like any other request, which may override or confirm it. */
async function findStartedRetry(
  { store }: PipelineAccess,
  retryOf: string | undefined,
) {
  const retry = retryOf ? await store.findRetry(retryOf) : undefined;
  return retry?.phase === 'Pending' ? undefined : retry;
}

async function findByKey(
  submission: ResolvedSubmission,
  retryOf: string | undefined,
): Promise<Promotion | undefined> {
  const { access, before, idempotencyKey } = submission;
  if (idempotencyKey === undefined) {
    return undefined;
  }
  const found = await access.store.findPromotionByIdempotencyKey(
    before.pipelineId,
    idempotencyKey,
  );
  if (
    found &&
    (!matchesTarget(found, toTarget(submission)) || found.retryOf !== retryOf)
  ) {
    throw new ConflictError(
      'The idempotency key was used for another promotion of this pipeline.',
    );
  }
  return found;
}

/** Reads from the store, because a snapshot may omit ended promotions. */
export async function promotionOfId(
  { store }: PipelineAccess,
  id: string | undefined,
): Promise<Promotion | undefined> {
  return id ? (await store.getPromotion(id))?.promotion : undefined;
}

/** Returns the pending or running promotion that includes all this freight, unless it is being aborted. */
export function findOpenPromotion(
  { promotions }: PipelineSnapshot,
  target: PromotionTarget,
): Promotion | undefined {
  return promotions.find(
    it =>
      matchesTarget(it, target) &&
      !hasPromotionEnded(it) &&
      !it.abortRequestedBy,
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

export function toTarget({ stage, members }: ResolvedSubmission) {
  return { stage: stage.name, freight: members.map(({ id }) => id) };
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

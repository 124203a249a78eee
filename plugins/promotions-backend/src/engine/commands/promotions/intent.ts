import {
  CreatePromotionRequest,
  Promotion,
  RetryPromotionRequest,
  TrainName,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isRollbackPromotion,
  PromotionGoal,
  markedBy,
  toGoal,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** Repeats a failed promotion. It is a rollback only if that one was. */
interface RetryGoal {
  kind: 'retry';
  failed: Promotion;
  /** Whether a rollback proceeds although the version was removed at its source. */
  acceptsWithdrawn: boolean;
}

/** The handling of gates and freezes that only an override can pass. */
type IfBlocked =
  | { kind: 'refuse' }
  /** Leaves the promotion pending, and notifies the users who may override. */
  | { kind: 'requestOverride' }
  /** Overrides the gates, but fails if that override was requested and declined. */
  | { kind: 'override'; gates: string[] }
  /** Overrides the gates for a caller who knows of the decline. */
  | { kind: 'overrideDespiteDecline'; gates: string[] };

type Flag =
  'rollback' | 'mark' | 'force' | 'request' | 'requestOverride' | 'override';

/** A request of the API, with the commits that its `sourceHead` stands for. */
export type PinnedRequest = CreatePromotionRequest &
  Pick<Promotion, 'sourceCommits'>;

/** A request for a promotion, with named cases in place of the API's flags. */
export interface PromotionIntent extends Omit<PinnedRequest, Flag> {
  goal: PromotionGoal | RetryGoal;
  /**
   * The handling of a version that has to wait, such as for an approval or a window.
   * `confirm` also queues it, but ends a wait for an earlier stage.
   */
  ifWaiting: 'refuse' | 'queue' | 'confirm';
  ifBlocked: IfBlocked;
  /** The train that requests this rollback, to undo another, and whether it marks what it replaces. */
  undo?: TrainName & { marks: boolean };
  /** The ID of the train that retries its member. The request fails if the stage has left it. */
  memberOf?: string;
}

/** Converts a request of the API. No code after this reads its flags. */
export function toIntent({
  rollback,
  mark,
  force,
  request,
  requestOverride,
  override,
  ...fields
}: PinnedRequest): PromotionIntent {
  return {
    ...fields,
    goal: toGoal({ rollback, mark, force }),
    ifWaiting: request ? 'queue' : 'refuse',
    ifBlocked: toIfBlocked({ requestOverride, override }),
  };
}

/** Converts a request to retry, which takes its stage and freight from the failed promotion. */
export function toRetryIntent(
  failed: Promotion,
  request: RetryPromotionRequest,
): PromotionIntent {
  const [freight, ...others] = failed.freight;
  // An override needs a reason of its own. The reason of an automatic promotion
  // was written by a policy, so it must not appear as the caller's.
  const inherited =
    request.override || failed.trigger === 'policy' ? undefined : failed.reason;
  return {
    ...toIntent({
      ...request,
      stage: failed.stage,
      freight,
      with: others.length > 0 ? others : undefined,
      sourceHead: failed.sourceHead,
      sourceCommits: failed.sourceCommits,
      reason: request.reason ?? inherited,
    }),
    goal: { kind: 'retry', failed, acceptsWithdrawn: request.force === true },
  };
}

/** Returns the request that repeats a pending promotion as it is. */
export function toConfirmationIntent(pending: Promotion): PromotionIntent {
  const [freight, ...others] = pending.freight;
  const intent = toIntent({
    stage: pending.stage,
    freight,
    with: others.length > 0 ? others : undefined,
    rollback: isRollbackPromotion(pending) || undefined,
    mark: markedBy(pending).length > 0,
    // Accept a version that was removed at source. A removal after the request would have
    // stopped the promotion, so this one came earlier, and the requester has accepted it.
    force: true,
    request: true,
    requestOverride: true,
  });
  return { ...intent, ifWaiting: 'confirm' };
}

function toIfBlocked({
  requestOverride,
  override: gates,
}: Pick<CreatePromotionRequest, 'requestOverride' | 'override'>): IfBlocked {
  if (gates) {
    const kind = requestOverride ? 'overrideDespiteDecline' : 'override';
    return { kind, gates };
  }
  return { kind: requestOverride ? 'requestOverride' : 'refuse' };
}

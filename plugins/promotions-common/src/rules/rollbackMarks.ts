import {
  FreightStatus,
  PipelineSnapshot,
  Promotion,
  RollbackMark,
} from '../model';
import { own } from '../lib/own';
import { compareInstants } from '../lib/time/instant';
import { markedBy } from '../versions/rollbackPromotion';

export * from '../versions/rollbackPromotion';

/** Returns the mark that a rollback leaves on the freight. */
export function markOf(promotion: Promotion): RollbackMark {
  const { id, reason, requestedBy, startedAt, createdAt } = promotion;
  const cause = promotion.rollback?.evidence?.cause;
  return {
    kind: promotion.trigger === 'policy' ? 'policy' : 'user',
    at: startedAt ?? createdAt,
    ...(startedAt && startedAt !== createdAt && { requestedAt: createdAt }),
    by: requestedBy,
    promotionId: id,
    ...(reason !== undefined && { reason }),
    ...(cause && { cause }),
  };
}

/** Marks the freight that a promotion rolls back, if any. */
export function withRollbackMarks<S extends PipelineSnapshot>(
  snapshot: S,
  promotion: Promotion,
): S {
  const from = markedBy(promotion);
  return withMark(snapshot, from, promotion.stage, markOf(promotion));
}

/** Marks freight as rolled back from a stage. */
export function withMark<S extends PipelineSnapshot>(
  snapshot: S,
  from: string[],
  stage: string,
  mark: RollbackMark,
): S {
  if (from.length === 0) {
    return snapshot;
  }
  return {
    ...snapshot,
    freight: snapshot.freight.map(item => {
      if (!from.includes(item.id)) {
        return item;
      }
      const rolledBackFrom = { ...item.status.rolledBackFrom, [stage]: mark };
      return { ...item, status: { ...item.status, rolledBackFrom } };
    }),
  };
}

/** Removes the mark of freight in a stage. */
export function withoutMark<S extends PipelineSnapshot>(
  snapshot: S,
  id: string,
  stage: string,
): S {
  const freight = snapshot.freight.map(item => {
    if (item.id !== id) {
      return item;
    }
    const { rolledBackFrom = {}, ...status } = item.status;
    const { [stage]: _mark, ...others } = rolledBackFrom;
    const rest = Object.keys(others).length > 0 && { rolledBackFrom: others };
    return { ...item, status: { ...status, ...rest } };
  });
  return { ...snapshot, freight };
}

/** Whether a person took the version out without a promotion. */
export function isByHand({ kind }: RollbackMark): boolean {
  return kind === 'git' || kind === 'cluster';
}

/** Describes a mark if a person took the version out without a promotion. */
export function describeRollbackByHand(mark?: RollbackMark) {
  return mark && isByHand(mark) && !mark.ineffective
    ? `Rolled back by hand. ${mark.reason}`
    : undefined;
}

/** Whether freight has entered a stage again after being rolled back from it. */
export function hasReturned(status: FreightStatus, stage: string): boolean {
  const mark = own(status.rolledBackFrom ?? {}, stage);
  const stay = own(status.currentlyIn, stage);
  return (
    mark !== undefined &&
    stay !== undefined &&
    compareInstants(stay.since, mark.at) > 0
  );
}

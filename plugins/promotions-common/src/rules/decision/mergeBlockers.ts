import { MergeBlocker, PipelineSnapshot, Promotion } from '../../model';
import { isRollbackPromotion } from '../rollbackMarks';
import { FreightEvaluator, stageEvaluators } from './evaluate';
import { nextChange } from './instants';
import { snapshotIndex } from './SnapshotIndex';
import { memberDecisions } from './together';

/**
 * Returns the freezes and closed windows that keep the pull requests of a
 * running promotion from being merged, and when that can change. Nothing blocks
 * a rollback that has started.
 */
export function mergeBlockers(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  now: Date,
): { blockers: MergeBlocker[]; nextChangeAt: string | null } {
  const index = snapshotIndex(snapshot);
  const stage = index.stage(promotion.stage);
  if (!stage || isRollbackPromotion(promotion)) {
    return { blockers: [], nextChangeAt: null };
  }
  // The plan of a running promotion is fixed, whatever the document says now.
  const usedAtStart = memberDecisions(promotion.decision).flatMap(member =>
    member.requirements.map(({ override }) => override?.id),
  );
  const requirements = promotion.freight
    .flatMap(id => index.freight(id) ?? [])
    .flatMap(freight =>
      new FreightEvaluator(
        stageEvaluators(index, stage, freight),
        freight,
        promotion.requestedBy,
        it => it.promotionId === promotion.id || usedAtStart.includes(it.id),
      ).requirementsOfKinds(['freeze', 'window'], now.getTime()),
    );
  // The members of a set share their gates.
  const messages = new Map(
    requirements
      .filter(({ status }) => status === 'Waiting' || status === 'Unmet')
      .map(({ id, message }) => [id, message]),
  );
  return {
    blockers: [...messages].map(([gate, message]) => ({ gate, message })),
    nextChangeAt: nextChange(requirements),
  };
}

import { PipelineSnapshot, Promotion, Requirement } from '../model';
import { requirementsToOverride } from '../rules/decision';
import { isObsolete, pendingDecision } from './starts';

/** The `gate` of the wait for an override, which can concern several gates. */
export const OVERRIDE_WAIT = '';

/**
 * Whether a promotion repairs its stage: it is a rollback or a retry, or it
 * repeats a version that was promoted to the stage or is in its desired state.
 */
export function isRecovery(
  snapshot: PipelineSnapshot,
  promotion: Pick<
    Promotion,
    'stage' | 'freight' | 'rollback' | 'rollbackOf' | 'retryOf'
  >,
): boolean {
  const { stage: name, freight, rollback, rollbackOf, retryOf } = promotion;
  const isInStage = (id: string) =>
    snapshot.current.some(it => it.stage === name && it.freight === id) ||
    snapshot.desiredStates?.some(
      it => it.stage === name && it.freight.includes(id),
    );
  return Boolean(rollback ?? rollbackOf ?? retryOf) || freight.every(isInStage);
}

/**
 * Returns the requirements for which a pending promotion requests an override.
 * Only a recovery does, because a new version can wait for a freeze to end.
 */
export function requestedOverrides(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  now: Date,
): Requirement[] {
  const decision =
    promotion.phase === 'Pending' &&
    isRecovery(snapshot, promotion) &&
    !isObsolete(snapshot, promotion, now) &&
    pendingDecision({ snapshot, now }, promotion.stage, promotion);
  return decision ? requirementsToOverride(decision) : [];
}

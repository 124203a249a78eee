import {
  gateFingerprint,
  CheckAnswer,
  compareInstants,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CheckGate } from '@promotions/backstage-plugin-promotions-common';
import { checkKey } from './state/facts';
import { noChanges, PassChanges } from './changes';
import { claimCheck } from './checks';
import { PassContext } from './context';
import { gateOf } from './gates';
import { Watched } from './watched';

/** A check gate that watched freight has reached. */
interface ReachedCheck {
  key: Pick<CheckAnswer, 'stage' | 'freight' | 'gate'>;
  check: CheckGate;
  /** The stored result, if it matches the gate's fingerprint. */
  known?: CheckAnswer;
}

/**
 * Claims the checks that are due, so that no other worker runs them at the same
 * time. The worker that commits the claim runs the check. If it stores no
 * result, the check is retried at `askAgainAt`.
 */
export function planDueChecks(
  context: PassContext,
  watched: readonly Watched[],
): PassChanges {
  const at = context.now.toISOString();
  const checks = reachedChecks(context, watched)
    .filter(
      ({ known: previous }) =>
        !previous || compareInstants(previous.askAgainAt, at) <= 0,
    )
    .map(({ key, check, known: previous }) =>
      claimCheck(key, check, previous, context.now),
    );
  return { ...noChanges(), checks };
}

/** The times at which checks are next due. */
export function checkDueTimes(
  context: PassContext,
  watched: readonly Watched[],
): string[] {
  return reachedChecks(context, watched).map(
    ({ known: previous }) => previous?.askAgainAt ?? context.now.toISOString(),
  );
}

/**
 * Deduplicates, because freight can be watched in a stage for several reasons.
 */
function reachedChecks(
  { snapshot }: PassContext,
  watched: readonly Watched[],
): ReachedCheck[] {
  const results = new Map(snapshot.checks.map(c => [checkKey(c), c]));
  const reached = new Map<string, ReachedCheck>();
  for (const { stage, freight, decision } of watched.filter(w => w.checked)) {
    for (const { id: gate, status } of decision.requirements) {
      const check =
        status !== 'NotEvaluated' && status !== 'Overridden'
          ? gateOf(snapshot, stage, 'check', gate)
          : undefined;
      if (check) {
        const key = { stage: stage.name, freight: freight.id, gate };
        const stored = results.get(checkKey(key));
        const previous =
          stored?.fingerprint === gateFingerprint(check) ? stored : undefined;
        reached.set(checkKey(key), { key, check, known: previous });
      }
    }
  }
  return [...reached.values()];
}

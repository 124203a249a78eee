import { expiredCondition } from './state/conditions';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';

/**
 * Stores expired conditions as `Unknown`, backdated to their expiry. Decisions
 * already treat them that way.
 */
export function planExpiry({ snapshot, now }: PassContext): PassChanges {
  const conditions = snapshot.conditions.flatMap(
    condition => expiredCondition(condition, now) ?? [],
  );
  return { ...noChanges(), conditions };
}

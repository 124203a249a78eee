import { Condition } from '@promotions/backstage-plugin-promotions-common';
import {
  NewTransition,
  PipelineSnapshot,
  conditionAt,
  withHealthHistory,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { append } from './appended';

function conditionKey(
  condition: Pick<Condition, 'stage' | 'target' | 'type'>,
): string {
  return JSON.stringify([condition.stage, condition.target, condition.type]);
}

/** Finds a condition by stage, target and type. */
export function findCondition(
  { conditions }: Pick<PipelineSnapshot, 'conditions'>,
  about: Pick<Condition, 'stage' | 'target' | 'type'>,
): Condition | undefined {
  const key = conditionKey(about);
  return conditions.find(condition => conditionKey(condition) === key);
}

/**
 * Returns the `Unknown` condition to store for an expired condition, or
 * undefined if it has not expired.
 */
export function expiredCondition(
  condition: Condition,
  now: Date,
): Condition | undefined {
  const effective = conditionAt(condition, now.getTime());
  if (effective === condition) {
    return undefined;
  }
  const { expiresAt: _expiresAt, ...expired } = effective;
  return expired;
}

/**
 * Applies reported conditions in order, and records each transition.
 * `lastTransitionAt` changes only with the status. A condition that had expired
 * first transitions to `Unknown`.
 */
export function withConditions<S extends PipelineSnapshot>(
  snapshot: S,
  reported: readonly Condition[],
): S {
  if (reported.length === 0) {
    return snapshot;
  }
  const byKey = new Map(snapshot.conditions.map(c => [conditionKey(c), c]));
  const transitions: NewTransition[] = [];
  const report = (fresh: Condition) => {
    const before = byKey.get(conditionKey(fresh));
    const condition = withHealthHistory(before, fresh);
    const changed = before?.status !== condition.status;
    byKey.set(
      conditionKey(condition),
      changed
        ? condition
        : { ...condition, lastTransitionAt: before.lastTransitionAt },
    );
    if (changed) {
      transitions.push({ from: before?.status, condition });
    }
  };
  for (const condition of reported) {
    const before = byKey.get(conditionKey(condition));
    const expired =
      before && expiredCondition(before, new Date(condition.observedAt));
    if (expired) {
      report(expired);
    }
    report(condition);
  }
  return append(
    { ...snapshot, conditions: [...byKey.values()] },
    'transitions',
    transitions,
  );
}

import { Condition } from '../model';

/** Where `True` is the bad news. */
const ADVERSE = new Set(['Drifted']);
/** Where neither is. */
const PLAIN = new Set(['PullRequestOpen']);

/** Whether a condition tells of a policy that takes its stage back. @public */
export function isRollback({ type }: Pick<Condition, 'type'>): boolean {
  return type === 'RolledBack' || type.startsWith('RolledBack:');
}

/** Whether it tells of a rollback that is not over. @public */
export function isPresentRollback(
  condition: Pick<Condition, 'type' | 'reason'>,
): boolean {
  return isRollback(condition) && condition.reason !== 'Over';
}

/** The status that is good news, if there is one. @public */
export function goodStatus(
  condition: Pick<Condition, 'type'>,
): 'True' | 'False' | undefined {
  if (isRollback(condition) || PLAIN.has(condition.type)) {
    return undefined;
  }
  return ADVERSE.has(condition.type) ? 'False' : 'True';
}

/** Whether something that should hold does not. @public */
export function isFailing(
  condition: Pick<Condition, 'type' | 'status'>,
): boolean {
  return condition.status === 'False' && goodStatus(condition) === 'True';
}

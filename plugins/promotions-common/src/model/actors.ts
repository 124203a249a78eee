import { Hold } from './stage';

/** The actor for actions that the engine takes itself. */
export const ENGINE_ACTOR = 'promotions';

export function policyActor(policy: string | undefined): string {
  return `policy:${policy}`;
}

/** Only a user's hold can stop an automatic rollback. */
export function isManualHold({ by }: Hold): boolean {
  return by !== ENGINE_ACTOR && !by.startsWith('policy:');
}

/**
 * The stage permission that is enough to lift a hold: `promote` if a rollback or
 * an outside change caused it, and otherwise `hold`, which lifts every hold.
 */
export function permissionToLift(hold: Hold): 'promote' | 'hold' {
  return !hold.cause && !hold.after && isManualHold(hold) ? 'hold' : 'promote';
}

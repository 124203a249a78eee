import { Freeze } from '@promotions/backstage-plugin-promotions-common';
import { evaluateWindows } from '@promotions/backstage-plugin-promotions-common/pages';

/** Whether a freeze is active, and when that changes. */
export type FreezeState =
  | { kind: 'open'; until?: string }
  | { kind: 'later'; from: string }
  | { kind: 'over' };

/** Shared instance, because `evaluateWindows` caches by array identity. */
const NO_WINDOWS: Freeze['windows'] = [];

export function freezeState(
  { windows }: Pick<Freeze, 'windows'>,
  now: Date,
): FreezeState {
  const { open, nextChangeAt } = evaluateWindows({
    allow: NO_WINDOWS,
    deny: windows,
    now: now.getTime(),
  });
  const change =
    nextChangeAt === null ? undefined : new Date(nextChangeAt).toISOString();
  if (!open) {
    return { kind: 'open', until: change };
  }
  return change ? { kind: 'later', from: change } : { kind: 'over' };
}

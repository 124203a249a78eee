import { Freeze } from '../../model';
import { instantName, sentence } from '../../lib/sentences';
import { toInstant } from '../../lib/time/instant';
import { describeWindow, evaluateWindows, WindowsState } from '../../windows';
import { timeZoneOf } from '../../windows/describeInstant';
import { GateResult, GateRule } from './GateRule';
import { statusOf, windowStatus } from './window';

/**
 * Met while no window of the freeze is active. A freeze without an end is Unmet
 * rather than Waiting. Invalid windows block.
 */
export const freezeRule: GateRule<Freeze> = {
  class: 'static',
  sameForAllFreight: () => true,
  evaluate(freeze, { now }) {
    try {
      return { ...evaluateFreeze(freeze, now), ...who(freeze) };
    } catch (error) {
      const text = error instanceof Error ? error.message : String(error);
      return {
        status: 'Unmet',
        message: `Freeze ${freezeLabel(freeze)} has invalid windows: ${text}`,
        details: { error: text },
        ...who(freeze),
      };
    }
  },
  probe: ({ windows }, { now }) =>
    windowStatus({ allow: [], deny: windows, now }),
};

/**
 * Returns whether a freeze has no active or future window within the search
 * horizon. A freeze with invalid windows is never over.
 */
export function isFreezeOver(
  { windows }: Pick<Freeze, 'windows'>,
  now: Date,
): boolean {
  try {
    const { open, nextChangeAt } = evaluateWindows({
      allow: [],
      deny: windows,
      now: now.getTime(),
    });
    return open && nextChangeAt === null;
  } catch {
    return false;
  }
}

/** Names a freeze in a sentence, by its quoted title if it has one. */
export function freezeLabel({
  name,
  title,
}: Pick<Freeze, 'name' | 'title'>): string {
  return title ? `"${title}"` : name;
}

function evaluateFreeze(freeze: Freeze, now: number): GateResult {
  const { name, windows } = freeze;
  const state = evaluateWindows({ allow: [], deny: windows, now });
  const timeZone = timeZoneOf(windows);
  const details = {
    freeze: {
      id: freeze.id,
      name,
      ...(freeze.title ? { title: freeze.title } : {}),
      reason: freeze.reason,
      source: freeze.source,
      ...(freeze.createdBy ? { createdBy: freeze.createdBy } : {}),
    },
    windows: windows.map(window => describeWindow(window, { timeZone })),
  };
  return {
    ...statusOf(state),
    message: messageOf(freeze, state),
    details,
  };
}

function messageOf(
  freeze: Freeze,
  { open, nextChangeAt }: WindowsState,
): string {
  const name = freezeLabel(freeze);
  const change =
    nextChangeAt === null ? undefined : instantName(toInstant(nextChangeAt));
  if (open) {
    return change
      ? `Freeze ${name} starts ${change}.`
      : `Freeze ${name} has ended.`;
  }
  const end = change ?? `further notice (${name})`;
  return `Frozen until ${end}: ${sentence(freeze.reason)}`;
}

/** A freeze from the app configuration can only be ended there. */
function who({ source }: Freeze): Pick<GateResult, 'who'> {
  return source === 'database'
    ? { who: ['permission:promotions.freeze.manage'] }
    : {};
}

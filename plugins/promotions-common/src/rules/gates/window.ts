import { WindowGate } from '../../model';
import { instantName } from '../../lib/sentences';
import { toInstant } from '../../lib/time/instant';
import { describeWindow, evaluateWindows, WindowsState } from '../../windows';
import { windowWarnings } from '../../windows/warnings';
import { timeZoneOf } from '../../windows/describeInstant';
import { GateResult, GateRule } from './GateRule';

/**
 * Met while no deny window is open and, if there are allow windows, one of them
 * is. Invalid windows block.
 */
export const windowRule: GateRule<WindowGate> = {
  class: 'static',
  sameForAllFreight: () => true,
  evaluate(gate, { now }) {
    try {
      return evaluateGate(gate, now);
    } catch (error) {
      const text = error instanceof Error ? error.message : String(error);
      return {
        status: 'Unmet',
        message: `Invalid windows: ${text}`,
        details: { error: text },
      };
    }
  },
  probe: ({ allow, deny }, { now }) => windowStatus({ allow, deny, now }),
};

/**
 * The status and its next change. Unmet if the windows never open or are
 * invalid.
 */
export function windowStatus(options: Parameters<typeof evaluateWindows>[0]): {
  status: 'Met' | 'Waiting' | 'Unmet';
  until?: string;
} {
  try {
    return statusOf(evaluateWindows(options));
  } catch {
    return { status: 'Unmet' };
  }
}

/** Like {@link windowStatus}, for windows that are already evaluated. */
export function statusOf({
  open,
  nextChangeAt,
}: WindowsState): ReturnType<typeof windowStatus> {
  const closed = nextChangeAt === null ? 'Unmet' : 'Waiting';
  return {
    status: open ? 'Met' : closed,
    ...(nextChangeAt === null ? {} : { until: toInstant(nextChangeAt) }),
  };
}

function evaluateGate({ allow, deny }: WindowGate, now: number): GateResult {
  const state = evaluateWindows({ allow, deny, now });
  const timeZone = timeZoneOf([...allow, ...deny]);
  const describe = (windows: WindowGate['allow']) =>
    windows.map(window => describeWindow(window, { timeZone }));
  return {
    ...statusOf(state),
    message: [messageOf(state), ...windowWarnings([allow, deny])].join(' '),
    details: { allow: describe(allow), deny: describe(deny) },
  };
}

function messageOf({ open, nextChangeAt }: WindowsState): string {
  if (nextChangeAt === null) {
    return open
      ? 'The window stays open.'
      : "The window does not open within a year. Change the requirement's windows, or override it.";
  }
  const change = instantName(toInstant(nextChangeAt));
  return open
    ? `The window is open until ${change}.`
    : `The window is closed. It opens ${change}.`;
}

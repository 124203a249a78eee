import { WindowGate } from '../../model';
import { toInstant } from '../../time/instant';
import { describeWindow, evaluateWindows, WindowsState } from '../../windows';
import { timeZoneWarnings } from '../../windows/ambiguousZones';
import { describeInstant, timeZoneOf } from '../../windows/describeInstant';
import { GateAnswer, GateRule } from '../GateRule';

/**
 * Met while no deny window is open and, where any allow window is given, one
 * is. Windows that cannot be read let nothing in.
 */
export const windowRule: GateRule<WindowGate> = {
  class: 'static',
  sameForAllFreight: () => true,
  evaluate(gate, { now }) {
    try {
      return answer(gate, now);
    } catch (error) {
      const text = error instanceof Error ? error.message : String(error);
      return {
        status: 'Unmet',
        message: `The windows are not valid: ${text}`,
        details: { error: text },
      };
    }
  },
  probe: ({ allow, deny }, { now }) => windowStatus({ allow, deny, now }),
};

/**
 * Whether it is open, and when that changes. What is shut for ever, or cannot
 * be read, has to be changed first.
 */
export function windowStatus(
  asked: Parameters<typeof evaluateWindows>[0],
): Pick<GateAnswer, 'status' | 'until'> {
  try {
    return statusOf(evaluateWindows(asked));
  } catch {
    return { status: 'Unmet' };
  }
}

/** As {@link windowStatus}, of windows that were looked at already. */
export function statusOf({
  open,
  nextChangeAt,
}: WindowsState): Pick<GateAnswer, 'status' | 'until'> {
  const shut = nextChangeAt === null ? 'Unmet' : 'Waiting';
  return {
    status: open ? 'Met' : shut,
    ...(nextChangeAt === null ? {} : { until: toInstant(nextChangeAt) }),
  };
}

function answer({ allow, deny }: WindowGate, now: number): GateAnswer {
  const state = evaluateWindows({ allow, deny, now });
  const timeZone = timeZoneOf([...allow, ...deny]);
  const describe = (windows: WindowGate['allow']) =>
    windows.map(window => describeWindow(window, { timeZone }));
  return {
    ...statusOf(state),
    message: [
      messageOf(state, timeZone),
      ...timeZoneWarnings([allow, deny]),
    ].join(' '),
    details: { allow: describe(allow), deny: describe(deny) },
  };
}

function messageOf(
  { open, nextChangeAt }: WindowsState,
  timeZone: string | undefined,
): string {
  if (nextChangeAt === null) {
    return open
      ? 'The window stays open.'
      : 'The window does not open in the next year. Change the windows of the gate, or override it.';
  }
  const change = describeInstant(nextChangeAt, timeZone);
  return open
    ? `The window is open until ${change}.`
    : `The window is closed. It opens ${change}.`;
}

import { CompiledWindow, WindowState } from './CompiledWindow';

/**
 * So many times windows are asked at the most: enough to follow two that
 * relieve each other every minute for a year.
 */
const MAX_QUESTIONS = 1_100_000;

/** The windows of a gate, or of a freeze, made ready to be asked. */
export interface CompiledWindows {
  allow: readonly CompiledWindow[];
  deny: readonly CompiledWindow[];
}

/** What is found out from an instant on. */
export interface Finding {
  /** Whether the windows let anything in. */
  open: boolean;
  /** Until then `open` is the same. Milliseconds since 1970. */
  until: number;
  /**
   * How it goes on: `open` changes, or it stays the same as far as was asked
   * for, or the windows relieve each other too often to be followed so far.
   */
  then: 'changes' | 'stays' | 'unknown';
}

/**
 * Goes from one instant at which a window opens or shuts to the next, until
 * all of them together say something else than now.
 *
 * @param lookAhead - Milliseconds, counted from the latest beginning or end
 * that a window has.
 */
export function findNextChange(
  windows: CompiledWindows,
  now: number,
  lookAhead: number,
): Finding {
  const all = [...windows.allow, ...windows.deny];
  const end = Math.max(now, ...all.flatMap(({ edges }) => edges)) + lookAhead;
  const { open, until } = stateAt(windows, now);
  let next = until;
  let asked = 0;
  for (let at = now; at <= end && next < Infinity; ) {
    at = next;
    const state = stateAt(windows, at);
    if (state.open !== open) {
      return { open, until: at, then: 'changes' };
    }
    next = state.until;
    asked += all.length;
    if (asked > MAX_QUESTIONS) {
      return { open, until: next, then: 'unknown' };
    }
  }
  return { open, until: next, then: 'stays' };
}

/** What the windows say together, and until when that is sure. */
export function stateAt(
  { allow, deny }: CompiledWindows,
  instant: number,
): WindowState {
  const denied = anyOpen(deny, instant);
  if (denied.open || allow.length === 0) {
    return { open: !denied.open, until: denied.until };
  }
  const allowed = anyOpen(allow, instant);
  return allowed.open
    ? { open: true, until: Math.min(denied.until, allowed.until) }
    : allowed;
}

/**
 * Whether any of the windows is open; until all that are open have shut, or
 * until the first opens.
 */
function anyOpen(
  windows: readonly CompiledWindow[],
  instant: number,
): WindowState {
  let open = false;
  let until = Infinity;
  for (const window of windows) {
    const state = window.stateAt(instant);
    if (state.open) {
      until = open ? Math.max(until, state.until) : state.until;
      open = true;
    } else if (!open) {
      until = Math.min(until, state.until);
    }
  }
  return { open, until };
}

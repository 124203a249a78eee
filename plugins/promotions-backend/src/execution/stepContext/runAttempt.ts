import {
  MAX_TIMER_MS,
  resultWithin,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Halt, haltOf } from '../halt';
import { resultOfError } from './result';
import { ParsedStepResult } from '../ParsedStepResult';

export type AttemptOutcome =
  | { kind: 'result'; result: ParsedStepResult }
  | { kind: 'timedOut' }
  /** `settled` is false if the runner did not stop within the grace period. */
  | { kind: 'halted'; halt: Halt; settled: boolean };

/** Whether the runner returned a failure or threw. */
export function hasFailed(outcome: AttemptOutcome): boolean {
  return (
    outcome.kind === 'result' &&
    (outcome.result.status === 'Failed' || outcome.result.status === 'Errored')
  );
}

/**
 * Runs a step once, until it returns, times out or is halted. On a timeout or
 * halt, the runner's signal is aborted and it has `graceMs` to clean up.
 *
 * A success during the grace period of a halt counts, because the side effect
 * has happened. A success after the timeout does not.
 *
 * @param attempt - may never settle, and may throw anything
 */
export async function runAttempt(
  attempt: (signal: AbortSignal) => Promise<ParsedStepResult>,
  options: { halt: AbortSignal; timeoutMs?: number; graceMs: number },
): Promise<AttemptOutcome> {
  const { halt, timeoutMs, graceMs } = options;
  const before = haltOf(halt);
  if (before) {
    return { kind: 'halted', halt: before, settled: true };
  }
  const controller = new AbortController();
  const interruption = interrupted(halt, timeoutMs);
  const work = start(attempt, controller.signal);
  try {
    const first = await Promise.race([work, interruption.promise]);
    if (first !== 'halt' && first !== 'timeout') {
      return { kind: 'result', result: first };
    }
    const reason = haltOf(halt);
    controller.abort(reason ?? new Error('The step timed out.'));
    const last = await resultWithin(graceMs, work);
    if (first === 'timeout' || !reason) {
      return { kind: 'timedOut' };
    }
    return last?.status === 'Succeeded' && reason.kind !== 'lost'
      ? { kind: 'result', result: last }
      : { kind: 'halted', halt: reason, settled: last !== undefined };
  } finally {
    interruption.cancel();
  }
}

/** Never rejects: synchronous and asynchronous errors become results. */
async function start(
  attempt: (signal: AbortSignal) => Promise<ParsedStepResult>,
  signal: AbortSignal,
): Promise<ParsedStepResult> {
  try {
    return await attempt(signal);
  } catch (error) {
    return resultOfError(error);
  }
}

function interrupted(halt: AbortSignal, timeoutMs: number | undefined) {
  let cancel = () => {};
  const promise = new Promise<'halt' | 'timeout'>(resolve => {
    const onHalt = () => resolve('halt');
    halt.addEventListener('abort', onHalt);
    const timer =
      timeoutMs !== undefined && timeoutMs <= MAX_TIMER_MS
        ? setTimeout(() => resolve('timeout'), Math.max(0, timeoutMs))
        : undefined;
    cancel = () => {
      halt.removeEventListener('abort', onHalt);
      clearTimeout(timer);
    };
  });
  return { promise, cancel };
}

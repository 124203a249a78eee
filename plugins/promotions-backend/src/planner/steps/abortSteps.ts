import {
  Expr,
  parseExpression,
  compareInstants,
  hasEnded,
  enclosingBundles,
  definitionsOf,
  StepWork,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StepDefinition,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';

/*
 * Rules for abort steps, which can run after a promotion is aborted because
 * their `if` calls `aborted()`. They depend only on stored steps, so any replica
 * can continue.
 */

/** Time that all abort steps have together. The next promotion waits for them. */
export const ABORT_STEPS_TIMEOUT_MS = 5 * 60_000;

type Work = Pick<StepWork, 'promotion' | 'plan' | 'steps'>;

/** Whether the `if` of the step, or of a bundle around it, asks for an abort. */
export function isAbortStep(step: StepDefinition): boolean {
  return [step, ...enclosingBundles(step)].some(({ if: condition }) => {
    try {
      return (
        condition?.includes('aborted') &&
        callsAborted(parseExpression(condition).root)
      );
    } catch {
      return false;
    }
  });
}

/** Only through `&&` and `||`, so that `!aborted()` does not count. */
function callsAborted({ exprKind: kind }: Expr): boolean {
  if (kind.case !== 'callExpr') {
    return false;
  }
  const { function: name, args } = kind.value;
  return (
    name === 'aborted' ||
    (['_&&_', '_||_'].includes(name) && args.some(callsAborted))
  );
}

/** When the abort stopped a step. Undefined if it came too late for that. */
export function abortedAt({ promotion, steps }: Work): string | undefined {
  const stopped = steps.filter(({ state }) => state === 'Aborted');
  return promotion?.abortRequestedBy === undefined
    ? undefined
    : earliest(stopped.map(step => step.finishedAt));
}

/**
 * Returns the unfinished steps that an abort ends: all but the abort steps of
 * targets that have started. One that was running at the time is ended too.
 */
export function stepsToAbort(work: Work): StepRecord[] {
  const hasStarted = (target: string | undefined) =>
    work.steps.some(step => step.target === target && step.attempts > 0);
  const started = stepsAfterAbort(work);
  return work.steps.filter(
    step =>
      !hasEnded(step) &&
      !started.includes(step) &&
      !(
        step.state === 'Pending' &&
        isAbortStep(definitionsOf(work)[step.index]) &&
        hasStarted(step.target)
      ),
  );
}

/** Returns the abort steps that have started or failed since the abort. */
export function stepsAfterAbort(work: Work): StepRecord[] {
  const since = abortedAt(work);
  return work.steps.filter(
    ({ index, state, finishedAt, startedAt = finishedAt }) =>
      since !== undefined &&
      startedAt !== undefined &&
      compareInstants(startedAt, since) >= 0 &&
      state !== 'Aborted' &&
      state !== 'Skipped' &&
      isAbortStep(definitionsOf(work)[index]),
  );
}

/**
 * Returns when the abort steps time out, in epoch milliseconds. The time runs
 * from the first one, so that a backend that was down still runs them.
 */
export function abortDeadline(work: Work, now: Date): number | undefined {
  const start = earliest(stepsAfterAbort(work).map(step => step.startedAt));
  return abortedAt(work) === undefined
    ? undefined
    : (start ? Date.parse(start) : now.getTime()) + ABORT_STEPS_TIMEOUT_MS;
}

function earliest(instants: Array<string | undefined>): string | undefined {
  return instants.filter(at => at !== undefined).sort(compareInstants)[0];
}

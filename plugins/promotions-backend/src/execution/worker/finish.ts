import { PromotionPhase } from '@promotions/backstage-plugin-promotions-common';
import {
  ABORTED_BY_PAUSE,
  abortedBy,
  ENGINE_ACTOR,
  continuesOnError,
  formatList,
  promotionPhase,
  stepsAfterAbort,
  supersededBy,
  targetPhases,
  targetsLeftOpen,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Withdrawal } from '@promotions/backstage-plugin-promotions-node';
import { messageOf } from '../../lib/messageOf';
import { desiredStateAfter } from './desiredState';
import { haltOf } from './halt';
import { EndPhase, WorkPass, WorkEnd } from './pass';
import { recordMeasurement } from './repeat';
import { closeUnreplacedRequests } from '../pullRequests/staleRequests';
import {
  promotionUrl,
  stepsToWithdraw,
  withdraw,
} from '../pullRequests/withdraw';
import {
  definitionOf,
  nameOf,
  stepFailureMessage,
} from '../../engine/work/work';

/** Maximum number of failed targets that the message explains. */
const MAX_REPORTED_TARGETS = 3;

/** The result of a pass: the work has ended, or waits until `wakeAt`. */
export type PassResult =
  | { phase: EndPhase }
  | { phase: 'Running'; wakeAt: string };

/**
 * Finishes work whose steps have all ended, after cleaning up what failed steps
 * left open.
 */
export async function finish(pass: WorkPass): Promise<PassResult> {
  const { host, workDirs } = pass;
  const { promotion, requiredTargets } = pass.plan.stage;
  // A failed abort step does not turn the abort into a failure.
  const afterAbort = stepsAfterAbort(pass);
  const phase = promotionPhase(
    promotion.steps,
    pass.steps.map(step =>
      afterAbort.includes(step) ? { ...step, state: 'Skipped' } : step,
    ),
    requiredTargets,
  );
  if (phase === 'Running') {
    throw new Error(`Work cannot be ${phase} after all its steps have ended`);
  }
  const message = messageFor(pass, phase);
  const retryNow = {
    phase: 'Running',
    wakeAt: host.now().toISOString(),
  } as const;
  if (stepsToWithdraw(pass, phase).length > 0) {
    if (haltOf(host.halt) && !pass.abortRequestedBy) {
      // The next pass loads who requested the abort.
      return retryNow;
    }
    await withdrawOpenEffects(pass, phase);
    if (haltOf(host.halt)?.kind === 'stop') {
      return retryNow;
    }
  }
  if (phase === 'Succeeded') {
    await closeUnreplacedRequests(pass, healthChecksOf(pass));
    if (haltOf(host.halt)?.kind === 'stop') {
      return retryNow;
    }
  }
  const end = await recordMeasurement(pass, {
    phase,
    message,
    healthChecks: healthChecksOf(pass),
    desiredState:
      phase === 'Succeeded'
        ? undefined
        : desiredStateAfter(pass.steps, pass.plan.stage.promotion.steps, uses =>
            host.runner(uses),
          ),
  });
  if (end.phase !== 'Running') {
    try {
      await host.finish(end);
    } catch (error) {
      if (haltOf(host.halt)?.kind === 'stop') {
        return retryNow;
      }
      throw error;
    }
  }
  // The result is already stored. The step worker removes directories that a
  // crash leaves behind.
  await recycleFiles(pass);
  try {
    await workDirs.remove();
  } catch (error) {
    host.logger.warn(
      `Failed to remove the working directory of ${pass.ref.kind} ${
        pass.ref.id
      }: ${messageOf(error)}`,
    );
  }
  return end.phase === 'Running' ? end : { phase: end.phase };
}

/** Withdraws what steps left open, and stores the effects that came first. */
export async function withdrawOpenEffects(pass: WorkPass, phase: EndPhase) {
  const open = stepsToWithdraw(pass, phase);
  await withdraw(pass, open, withdrawalOf(pass));
  for (const { index } of open.filter(step => !pass.steps.includes(step))) {
    await pass.host.saveSteps([pass.steps[index]]);
  }
}

/** In reverse order, because a later clone may be nested in an earlier one. */
async function recycleFiles({ host, steps, workDirs }: WorkPass) {
  // A step that timed out or was aborted may still be writing files.
  if (steps.some(({ state }) => state !== 'Succeeded' && state !== 'Skipped')) {
    return;
  }
  for (const step of [...steps].reverse()) {
    try {
      if (step.state === 'Succeeded' && step.output) {
        const { path } = workDirs.of(step);
        await host.runner(step.uses)?.recycle?.(path, step.output);
      }
    } catch (error) {
      host.logger.debug(`Failed to recycle files: ${messageOf(error)}`);
    }
  }
}

/**
 * The reason that is posted externally. Omits failure details, which may
 * contain secrets.
 */
export function withdrawalOf(pass: WorkPass): Withdrawal {
  const { host, promotion } = pass;
  const page = supersededBy(pass) ?? promotion?.id;
  return {
    message: abortReason(pass) ?? `${nameOf(pass)} no longer needs this.`,
    ...(page && { url: promotionUrl(host, page) }),
  };
}

/** If several steps watch the same condition, the last one wins. */
function healthChecksOf({ steps }: WorkPass): WorkEnd['healthChecks'] {
  const byKey = new Map(
    steps
      .filter(({ state }) => state === 'Succeeded')
      .flatMap(({ healthChecks = [] }) => healthChecks)
      .map(check => [JSON.stringify([check.type, check.target]), check]),
  );
  return [...byKey.values()];
}

/** Returns the abort reason, even if a target had already failed. */
function abortReason(pass: WorkPass): string | undefined {
  const { abortRequestedBy: by, promotion } = pass;
  if (pass.predatesPause) {
    return ABORTED_BY_PAUSE;
  }
  const isExplained =
    supersededBy(pass) ||
    (by === ENGINE_ACTOR && pass.ref.kind === 'promotion');
  return isExplained ? promotion?.message : by && abortedBy(by);
}

/**
 * Explains the final phase by the step that caused it, per target if there are
 * targets.
 */
function messageFor(pass: WorkPass, phase: EndPhase): string | undefined {
  if (phase === 'Aborted') {
    const reason = abortReason(pass) ?? 'It was aborted.';
    const failed = stepsAfterAbort(pass).find(
      step => step.state !== 'Succeeded',
    );
    return failed
      ? `${reason} Cleanup failed. ${stepFailureMessage(failed)}`
      : reason;
  }
  const targets = targetPhases(pass.plan.stage.promotion.steps, pass.steps);
  if (targets.length === 0) {
    return phase === 'Succeeded' ? undefined : failureMessage(pass, phase);
  }
  const leftOpen = targetsLeftOpen(pass.steps);
  const succeeded = targets.filter(
    target => target.phase === 'Succeeded' && !leftOpen.includes(target.target),
  );
  const failed = targets.filter(target => target.phase !== 'Succeeded');
  if (failed.length === 0 && leftOpen.length === 0) {
    return undefined;
  }
  const reasons = failed
    .slice(0, MAX_REPORTED_TARGETS)
    .map(target => failureMessage(pass, target.phase, target.target));
  const more = failed.length - reasons.length;
  return [
    ...reasons,
    ...(more > 0 ? [`${more} more targets did not succeed.`] : []),
    ...(succeeded.length > 0
      ? [`${succeeded.map(({ target }) => target).join(', ')} succeeded.`]
      : []),
    ...(leftOpen.length > 0
      ? [`Did not wait for the merge in ${formatList(leftOpen)}.`]
      : []),
  ].join(' ');
}

/** Describes the first step that ended in this phase. */
function failureMessage(
  pass: WorkPass,
  phase: PromotionPhase,
  target?: string,
): string | undefined {
  const step = pass.steps.find(
    ({ index, state }) =>
      state === phase &&
      definitionOf(pass, index).target === target &&
      !continuesOnError(definitionOf(pass, index)),
  );
  // Messages about a task already name it, so its only step needs no prefix.
  const isOnlyStep = pass.ref.kind === 'task' && pass.steps.length === 1;
  return step && ((isOnlyStep && step.message) || stepFailureMessage(step));
}

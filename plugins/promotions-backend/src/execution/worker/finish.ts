import {
  PromotionPhase,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ABORTED_BY_PAUSE,
  continuesOnError,
  desiredStateAfter,
  ENGINE_ACTOR,
  findRolloutProblem,
  formatList,
  promotionPhase,
  stepCause,
  supersededBy,
  targetPhases,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { EngineWithdrawal } from '@promotions/backstage-plugin-promotions-node/internal';
import { abortedBy } from '../../planner/steps/abort';
import { stepsAfterAbort } from '../../planner/steps/abortSteps';
import { targetsLeftOpen } from '../../planner/steps/openRequests';
import { messageOf } from '../../lib/messageOf';
import { haltOf } from '../halt';
import { WorkSession, WorkEnd } from '../session/session';
import { EndPhase } from '../../engine/commands/promotions/endedEntry';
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

/** The result of a session: the work has ended, or waits until `wakeAt`. */
export type SessionResult =
  { phase: EndPhase } | { phase: 'Running'; wakeAt: string };

/**
 * Finishes work whose steps have all ended, after cleaning up what failed steps
 * left open.
 */
export async function finish(session: WorkSession): Promise<SessionResult> {
  const { host, workDirs } = session;
  const { promotion, requiredTargets } = session.plan.stage;
  // A failed abort step does not turn the abort into a failure.
  const afterAbort = stepsAfterAbort(session);
  const phase = promotionPhase(
    promotion.steps,
    session.steps.map(step =>
      afterAbort.includes(step) ? { ...step, state: 'Skipped' } : step,
    ),
    requiredTargets,
  );
  if (phase === 'Running') {
    throw new Error(`Work cannot be ${phase} after all its steps have ended`);
  }
  const message = messageFor(session, phase, stepFailureMessage);
  const cause = messageFor(session, phase, stepCause);
  const retryNow = {
    phase: 'Running',
    wakeAt: host.now().toISOString(),
  } as const;
  if (stepsToWithdraw(session, phase).length > 0) {
    if (haltOf(host.halt) && !session.abortRequestedBy) {
      // The abort arrived during this session, which therefore does not know who
      // requested it. End the work in the next session, which reads that.
      return retryNow;
    }
    await withdrawOpenEffects(session, phase);
    if (haltOf(host.halt)?.kind === 'stop') {
      return retryNow;
    }
  }
  if (phase === 'Succeeded') {
    await closeUnreplacedRequests(session, healthChecksOf(session));
    if (haltOf(host.halt)?.kind === 'stop') {
      return retryNow;
    }
  }
  const end = await recordMeasurement(session, {
    phase,
    message,
    cause,
    healthChecks: healthChecksOf(session),
    rollout: findRolloutProblem(session.steps),
    desiredState: desiredStateAfter(
      session.steps,
      session.plan.stage.promotion.steps,
      uses => host.runner(uses),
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
  await recycleFiles(session);
  try {
    await workDirs.remove();
  } catch (error) {
    host.logger.warn(
      `Failed to remove the working directory of ${session.ref.kind} ${
        session.ref.id
      }: ${messageOf(error)}`,
    );
  }
  return end.phase === 'Running' ? end : { phase: end.phase };
}

/** Withdraws what steps left open, and stores the effects that came first. */
export async function withdrawOpenEffects(
  session: WorkSession,
  phase: EndPhase,
) {
  const open = stepsToWithdraw(session, phase);
  await withdraw(session, open, describeWithdrawal(session));
  for (const { index } of open.filter(step => !session.steps.includes(step))) {
    await session.host.saveSteps([session.steps[index]]);
  }
}

/** In reverse order, because a later clone may be nested in an earlier one. */
async function recycleFiles({ host, steps, workDirs }: WorkSession) {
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
export function describeWithdrawal(session: WorkSession): EngineWithdrawal {
  const { host, promotion } = session;
  const successor = supersededBy(session);
  const page = successor ?? promotion?.id;
  return {
    message: abortReason(session) ?? `${nameOf(session)} no longer needs this.`,
    ...(page && { url: promotionUrl(host, page) }),
    ...(successor && { isSuperseded: true }),
  };
}

/** If several steps watch the same condition, the last one wins. */
function healthChecksOf({ steps }: WorkSession): WorkEnd['healthChecks'] {
  const byKey = new Map(
    steps
      .filter(({ state }) => state === 'Succeeded')
      .flatMap(({ healthChecks = [] }) => healthChecks)
      .map(check => [JSON.stringify([check.type, check.target]), check]),
  );
  return [...byKey.values()];
}

/** Returns the abort reason, even if a target had already failed. */
function abortReason(session: WorkSession): string | undefined {
  const { abortRequestedBy: by, promotion } = session;
  if (session.predatesPause) {
    return ABORTED_BY_PAUSE;
  }
  const isExplained =
    supersededBy(session) ||
    (by === ENGINE_ACTOR && session.ref.kind === 'promotion');
  return isExplained ? promotion?.message : by && abortedBy(by);
}

/**
 * Explains the final phase by the step that caused it, per target if there are
 * targets.
 */
function messageFor(
  session: WorkSession,
  phase: EndPhase,
  describe: (step: StepRecord) => string,
): string | undefined {
  if (phase === 'Aborted') {
    const reason = abortReason(session) ?? 'It was aborted.';
    const failed = stepsAfterAbort(session).find(
      step => step.state !== 'Succeeded',
    );
    return failed ? `${reason} Cleanup failed. ${describe(failed)}` : reason;
  }
  const targets = targetPhases(
    session.plan.stage.promotion.steps,
    session.steps,
  );
  if (targets.length === 0) {
    return phase === 'Succeeded'
      ? undefined
      : failureMessage(session, describe, phase);
  }
  const leftOpen = targetsLeftOpen(session.steps);
  const succeeded = targets.filter(
    target => target.phase === 'Succeeded' && !leftOpen.includes(target.target),
  );
  const failed = targets.filter(target => target.phase !== 'Succeeded');
  if (failed.length === 0 && leftOpen.length === 0) {
    return undefined;
  }
  const reasons = failed
    .slice(0, MAX_REPORTED_TARGETS)
    .map(target =>
      failureMessage(session, describe, target.phase, target.target),
    );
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
  session: WorkSession,
  describe: (step: StepRecord) => string,
  phase: PromotionPhase,
  target?: string,
): string | undefined {
  const step = session.steps.find(
    ({ index, state }) =>
      state === phase &&
      definitionOf(session, index).target === target &&
      !continuesOnError(definitionOf(session, index)),
  );
  // Messages about a task already name it, so its only step needs no prefix.
  const isOnlyStep = session.ref.kind === 'task' && session.steps.length === 1;
  return step && ((isOnlyStep && step.message) || describe(step));
}

import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  ExpressionError,
  StepLimits,
  stepLimits,
  timesOutAt,
  whyAbandoned,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { abortDeadline } from '../../planner/steps/abortSteps';
import {
  endAttempt,
  isTimedOut,
  startAttempt,
  timeOut,
  withWait,
} from '../../planner/steps/transitions';
import { whyTargetIsAwaited } from '../../planner/steps/openRequests';
import { recordCommittedFiles } from '../changes/recordCommittedFiles';
import { logResult } from './logResult';
import {
  AttemptOutcome,
  hasFailed,
  runAttempt,
} from '../stepContext/runAttempt';
import { RenderedConfig, renderConfig, runStep } from '../stepContext/context';
import { RenderError } from '../RenderError';
import { haltOf, throwIfLost } from '../halt';
import { end, WorkSession, save, saveAll } from '../session/session';
import { markBuilt, prepareWorkDir } from '../workDirs/rebuild';
import { redo, revisedSteps } from '../workDirs/redo';
import { isRerunnable } from '../session/stepsToRerun';
import { resultOfError } from '../stepContext/result';
import { decideStartWithSecrets } from '../stepContext/secrets';
import { definitionOf, nameOf } from '../../engine/work/work';
import { ParsedStepResult } from '../ParsedStepResult';

/** A step that is ready to run. */
interface Attempt extends RenderedConfig {
  index: number;
  runner: StepRunner;
  limits: StepLimits;
}

/**
 * Makes one attempt at a step, after evaluating its `if` when it has not
 * started. On return the step has ended, is scheduled for a retry or poll
 * (`wakeAt`), or the session is halted. `endAttempt` decides whether and when to
 * retry.
 */
export async function runOrRetryStep(
  session: WorkSession,
  index: number,
): Promise<void> {
  const attempt = await prepare(session, index);
  if (!attempt) {
    return;
  }
  try {
    if (await prepareDirectory(session, attempt)) {
      await runAndRecord(session, attempt);
    }
  } finally {
    await recordInterruption(session, attempt);
  }
}

/** Shows on the step why a query ended the session. It does not count as an error. */
async function recordInterruption(
  session: WorkSession,
  { index, mask, flow }: Attempt,
): Promise<void> {
  const { host } = session;
  const failure = haltOf(host.halt)?.failure;
  if (failure && !session.steps[index].finishedAt) {
    const cause = resultOfError(flow.error(mask.error(failure))).message;
    const message = `Interrupted by a failed backend query: ${cause}`;
    const step = withWait(session.steps[index], undefined, host.now());
    host.log.loggerFor(step, host.logger).warn(message);
    // The database may be the cause, and is then unable to store it.
    await save(session, { ...step, message }).catch(() => undefined);
  }
}

/** Returns undefined if the step ended without running. */
async function prepare(
  session: WorkSession,
  index: number,
): Promise<Attempt | undefined> {
  const { host } = session;
  const step = session.steps[index];
  try {
    if (step.state === 'Pending') {
      const decision = await decideStartWithSecrets(session, index);
      if (!decision.start) {
        await end(session, index, decision.state, decision.message);
        return undefined;
      }
    }
    const runner = host.runner(step.uses);
    if (!runner) {
      throw new RenderError(
        `Unknown step '${step.uses}'. Install the module that provides it, or correct the name.`,
      );
    }
    const abandoned = whyAbandoned(step);
    if (abandoned !== undefined) {
      await end(session, index, 'Errored', abandoned);
      return undefined;
    }
    const limits = limitsOf(session, index, runner);
    if (isTimedOut(step, limits, host.now())) {
      await save(session, timeOut(step, limits, host.now()));
      return undefined;
    }
    const rendered = await renderConfig(session, index, runner);
    return { index, runner, limits, ...rendered };
  } catch (error) {
    if (error instanceof ExpressionError || error instanceof RenderError) {
      await end(session, index, 'Errored', error.message);
      return undefined;
    }
    throw error;
  }
}

/** After an abort, a step times out with the other abort steps at the latest. */
function limitsOf(
  session: WorkSession,
  index: number,
  runner: StepRunner,
): StepLimits {
  const limits = stepLimits(definitionOf(session, index), runner.defaults);
  const now = session.host.now();
  const deadline = abortDeadline(session, now);
  const { startedAt = now.toISOString() } = session.steps[index];
  return deadline === undefined
    ? limits
    : {
        errorThreshold: limits.errorThreshold,
        timeout: Math.min(
          limits.timeout ?? Infinity,
          deadline - Date.parse(startedAt),
        ),
      };
}

/** A failure to prepare the directory counts as a failed attempt. */
async function prepareDirectory(
  session: WorkSession,
  { index, runner, limits }: Attempt,
): Promise<boolean> {
  const { ready, failure } = await prepareWorkDir(session, index, runner);
  if (failure) {
    const { host } = session;
    await save(session, {
      ...endAttempt(session.steps[index], failure, limits, host.now()),
      errorCode: 'WorkDirLost',
    });
  }
  return ready;
}

async function runAndRecord(
  session: WorkSession,
  attempt: Attempt,
): Promise<void> {
  const { host } = session;
  const { index, limits } = attempt;
  const { errorCode: _previous, ...step } = session.steps[index];
  const started = startAttempt(step, host.now());
  const workDir = session.workDirs.of(started);
  const before = workDir.lastIdentity;
  await save(session, started);
  throwIfLost(host.halt);

  // Waiting for a window or a person can pause the step's timeout. Ignore that
  // pause here, so that an attempt that hangs still times out.
  const deadline = timesOutAt(withWait(started, undefined, host.now()), limits);
  const outcome = await runAttempt(
    signal =>
      runStep(session, {
        ...attempt,
        signal,
        replay: false,
      }).then(stepResult => withWaitReason(session, started, stepResult)),
    {
      halt: host.halt,
      timeoutMs: deadline && deadline.getTime() - host.now().getTime(),
      graceMs: host.graceMs ?? 5_000,
    },
  );
  // Release the resource leases, unless the step requests a redo or may be part of one.
  const isRedoing =
    outcome.kind === 'result' &&
    (outcome.result.redoFrom !== undefined || isRerunnable(attempt.runner));
  if (!isRedoing) {
    await session.leases.releaseAll();
  }
  logResult(session, started, outcome);
  const workDirLost =
    hasFailed(outcome) && (await workDir.identity()) !== before;
  if (workDirLost) {
    host.log
      .loggerFor(started, host.logger)
      .warn(
        'The working directory was removed while the step was running. It is being rebuilt, and the step will restart.',
      );
  }
  throwIfLost(host.halt);
  if (!workDirLost) {
    // If the directory was lost, record nothing, so that the step restarts as after a crash.
    await record(session, attempt, outcome);
  }
}

function withWaitReason(
  { plan, steps }: WorkSession,
  step: StepRecord,
  stepResult: ParsedStepResult,
): ParsedStepResult {
  const reason =
    stepResult.status === 'Running' &&
    whyTargetIsAwaited(plan.stage, steps, step);
  return reason
    ? { ...stepResult, message: `${stepResult.message ?? ''} ${reason}`.trim() }
    : stepResult;
}

async function record(
  session: WorkSession,
  attempt: Attempt,
  outcome: AttemptOutcome,
): Promise<void> {
  const { host } = session;
  const { index, limits } = attempt;
  const step = session.steps[index];
  if (outcome.kind === 'timedOut') {
    await save(session, timeOut(step, limits, host.now()));
  } else if (outcome.kind === 'result') {
    await recordResult(session, attempt, outcome.result);
  } else if (outcome.halt.kind === 'abort') {
    await end(
      session,
      index,
      'Aborted',
      outcome.settled
        ? `${nameOf(session)} was aborted.`
        : `${nameOf(session)} was aborted, but the step did not stop in time.`,
    );
  } else if (!outcome.settled) {
    // Keep the lease: no other worker may take over while the runner is active.
    throw new Error(`Step '${step.id}' did not stop when the worker stopped`);
  }
}

/**
 * Reports conditions before storing the step. After a crash in between, the
 * step runs and reports them again.
 */
async function recordResult(
  session: WorkSession,
  attempt: Attempt,
  stepResult: ParsedStepResult,
): Promise<void> {
  const { host } = session;
  const { index, runner, limits } = attempt;
  const step = session.steps[index];
  const { result, healthChecks } = withWatches(session, stepResult);
  const after: StepRecord = {
    ...endAttempt(step, result, limits, host.now()),
    ...(healthChecks && { healthChecks }),
    ...(stepResult.left && { left: stepResult.left }),
  };
  if (stepResult.conditions?.length) {
    await host.report(step, stepResult.conditions);
  }
  if (after.state === 'Succeeded') {
    await recordCommittedFiles(session, attempt, after.output);
  }
  if (runner.buildsWorkDir && after.state === 'Succeeded') {
    await markBuilt(session, index);
  }
  if (stepResult.status === 'Running' && stepResult.redoFrom !== undefined) {
    // Waiting would end the session, and with it the leases.
    const immediately =
      stepResult.retryAfterMs === 0 && !session.leases.isEmpty;
    await redo(session, after, stepResult.redoFrom, immediately);
  } else if (stepResult.revised && after.state === 'Succeeded') {
    await saveAll(session, [
      after,
      ...revisedSteps(session, after, stepResult.revised),
    ]);
  } else {
    await save(session, after);
  }
  if (runner.changesFacts && after.state === 'Succeeded') {
    session.facts = await host.facts();
  }
}

/** An invalid health check turns the result into an error. */
function withWatches(
  session: WorkSession,
  { conditions, healthChecks, left, revised, ...result }: ParsedStepResult,
) {
  if (!healthChecks?.length || result.status !== 'Succeeded') {
    return { result };
  }
  try {
    return {
      result,
      healthChecks: session.host.watches(session.facts, healthChecks),
    };
  } catch (error) {
    return { result: resultOfError(error) };
  }
}

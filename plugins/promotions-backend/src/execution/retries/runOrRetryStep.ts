import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  abortDeadline,
  endAttempt,
  ExpressionError,
  isTimedOut,
  startAttempt,
  StepLimits,
  stepLimits,
  timeOut,
  timesOutAt,
  whyAbandoned,
  whyTargetIsAwaited,
  withWait,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { recordCommittedFiles } from '../changes/recordCommittedFiles';
import { logResult } from '../logs/logResult';
import { AttemptOutcome, hasFailed, runAttempt } from './runAttempt';
import { RenderedConfig, renderConfig, runStep } from '../stepContext/context';
import { RenderError } from '../stepContext/errors';
import { haltOf, throwIfLost } from '../worker/halt';
import { end, WorkPass, save, saveAll } from '../worker/pass';
import { markBuilt, prepareWorkDir } from '../workDirs/rebuild';
import { redo, revisedSteps } from '../workDirs/redo';
import { isRerunnable } from '../workDirs/stepsToRerun';
import { resultOfError, ParsedStepResult } from './result';
import { decideStartWithSecrets } from '../secrets/secrets';
import { definitionOf, nameOf } from '../../engine/work/work';

/** A step that is ready to run. */
interface Attempt extends RenderedConfig {
  index: number;
  runner: StepRunner;
  limits: StepLimits;
}

/**
 * Makes one attempt at a step, after evaluating its `if` when it has not
 * started. On return the step has ended, is scheduled for a retry or poll
 * (`wakeAt`), or the pass is halted. `endAttempt` decides whether and when to
 * retry.
 */
export async function runOrRetryStep(
  pass: WorkPass,
  index: number,
): Promise<void> {
  const attempt = await prepare(pass, index);
  if (!attempt) {
    return;
  }
  try {
    if (await prepareDirectory(pass, attempt)) {
      await runAndRecord(pass, attempt);
    }
  } finally {
    await recordInterruption(pass, attempt);
  }
}

/** Shows on the step why a query ended the pass. It does not count as an error. */
async function recordInterruption(
  pass: WorkPass,
  { index, mask, flow }: Attempt,
): Promise<void> {
  const { host } = pass;
  const failure = haltOf(host.halt)?.failure;
  if (failure && !pass.steps[index].finishedAt) {
    const cause = resultOfError(flow.error(mask.error(failure))).message;
    const message = `Interrupted by a failed backend query: ${cause}`;
    const step = withWait(pass.steps[index], undefined, host.now());
    host.log.loggerFor(step, host.logger).warn(message);
    // The database may be the cause, and is then unable to store it.
    await save(pass, { ...step, message }).catch(() => undefined);
  }
}

/** Returns undefined if the step ended without running. */
async function prepare(
  pass: WorkPass,
  index: number,
): Promise<Attempt | undefined> {
  const { host } = pass;
  const step = pass.steps[index];
  try {
    if (step.state === 'Pending') {
      const decision = await decideStartWithSecrets(pass, index);
      if (!decision.start) {
        await end(pass, index, decision.state, decision.message);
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
      await end(pass, index, 'Errored', abandoned);
      return undefined;
    }
    const limits = limitsOf(pass, index, runner);
    if (isTimedOut(step, limits, host.now())) {
      await save(pass, timeOut(step, limits, host.now()));
      return undefined;
    }
    const rendered = await renderConfig(pass, index, runner);
    return { index, runner, limits, ...rendered };
  } catch (error) {
    if (error instanceof ExpressionError || error instanceof RenderError) {
      await end(pass, index, 'Errored', error.message);
      return undefined;
    }
    throw error;
  }
}

/** After an abort, a step times out with the other abort steps at the latest. */
function limitsOf(
  pass: WorkPass,
  index: number,
  runner: StepRunner,
): StepLimits {
  const limits = stepLimits(definitionOf(pass, index), runner.defaults);
  const now = pass.host.now();
  const deadline = abortDeadline(pass, now);
  const { startedAt = now.toISOString() } = pass.steps[index];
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
  pass: WorkPass,
  { index, runner, limits }: Attempt,
): Promise<boolean> {
  const { ready, failure } = await prepareWorkDir(pass, index, runner);
  if (failure) {
    const { host } = pass;
    await save(pass, {
      ...endAttempt(pass.steps[index], failure, limits, host.now()),
      errorCode: 'WorkDirLost',
    });
  }
  return ready;
}

async function runAndRecord(pass: WorkPass, attempt: Attempt): Promise<void> {
  const { host } = pass;
  const { index, limits } = attempt;
  const { errorCode: _previous, ...step } = pass.steps[index];
  const started = startAttempt(step, host.now());
  const workDir = pass.workDirs.of(started);
  const before = workDir.lastIdentity;
  await save(pass, started);
  throwIfLost(host.halt);

  // An attempt that hangs must time out even while a window is closed.
  const deadline = timesOutAt(withWait(started, undefined, host.now()), limits);
  const outcome = await runAttempt(
    signal =>
      runStep(pass, {
        ...attempt,
        signal,
        replay: false,
      }).then(stepResult => withWaitReason(pass, started, stepResult)),
    {
      halt: host.halt,
      timeoutMs: deadline && deadline.getTime() - host.now().getTime(),
      graceMs: host.graceMs ?? 5_000,
    },
  );
  // A lease is kept only while earlier steps are rerun for its owner.
  const isRedoing =
    outcome.kind === 'result' &&
    (outcome.result.redoFrom !== undefined || isRerunnable(attempt.runner));
  if (!isRedoing) {
    await pass.leases.releaseAll();
  }
  logResult(pass, started, outcome);
  const workDirLost =
    hasFailed(outcome) && (await workDir.identity()) !== before;
  if (workDirLost) {
    host.log
      .loggerFor(started, host.logger)
      .warn(
        'The working directory was removed while the step was running. It is being rebuilt, and the step will restart.',
      );
  }
  // Flush first, so that a finished step always has its complete log.
  await host.log.flush();
  throwIfLost(host.halt);
  if (!workDirLost) {
    // Otherwise record nothing, so that the step restarts as after a crash.
    await record(pass, attempt, outcome);
  }
}

function withWaitReason(
  { plan, steps }: WorkPass,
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
  pass: WorkPass,
  attempt: Attempt,
  outcome: AttemptOutcome,
): Promise<void> {
  const { host } = pass;
  const { index, limits } = attempt;
  const step = pass.steps[index];
  if (outcome.kind === 'timedOut') {
    await save(pass, timeOut(step, limits, host.now()));
  } else if (outcome.kind === 'result') {
    await recordResult(pass, attempt, outcome.result);
  } else if (outcome.halt.kind === 'abort') {
    await end(
      pass,
      index,
      'Aborted',
      outcome.settled
        ? `${nameOf(pass)} was aborted.`
        : `${nameOf(pass)} was aborted, but the step did not stop in time.`,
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
  pass: WorkPass,
  attempt: Attempt,
  stepResult: ParsedStepResult,
): Promise<void> {
  const { host } = pass;
  const { index, runner, limits } = attempt;
  const step = pass.steps[index];
  const { result, healthChecks } = withWatches(pass, stepResult);
  const after: StepRecord = {
    ...endAttempt(step, result, limits, host.now()),
    ...(healthChecks && { healthChecks }),
    ...(stepResult.left && { left: stepResult.left }),
  };
  if (stepResult.conditions?.length) {
    await host.report(step, stepResult.conditions);
  }
  if (after.state === 'Succeeded') {
    await recordCommittedFiles(pass, attempt, after.output);
  }
  if (runner.buildsWorkDir && after.state === 'Succeeded') {
    await markBuilt(pass, index);
  }
  if (stepResult.status === 'Running' && stepResult.redoFrom !== undefined) {
    // Waiting would end the pass, and with it the leases.
    const immediately = stepResult.retryAfterMs === 0 && !pass.leases.isEmpty;
    await redo(pass, after, stepResult.redoFrom, immediately);
  } else if (stepResult.revised && after.state === 'Succeeded') {
    await saveAll(pass, [
      after,
      ...revisedSteps(pass, after, stepResult.revised),
    ]);
  } else {
    await save(pass, after);
  }
  if (runner.changesFacts && after.state === 'Succeeded') {
    pass.facts = await host.facts();
  }
}

/** An invalid health check turns the result into an error. */
function withWatches(
  pass: WorkPass,
  { conditions, healthChecks, left, revised, ...result }: ParsedStepResult,
) {
  if (!healthChecks?.length || result.status !== 'Succeeded') {
    return { result };
  }
  try {
    return {
      result,
      healthChecks: pass.host.watches(pass.facts, healthChecks),
    };
  } catch (error) {
    return { result: resultOfError(error) };
  }
}

import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  backoffDelay,
  stepName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { setTimeout as sleep } from 'node:timers/promises';
import { AttemptResult } from '../../planner/steps/transitions';
import { messageOf } from '../../lib/messageOf';
import { runAttempt } from '../stepContext/runAttempt';
import { renderConfig, runStep } from '../stepContext/context';
import { haltOf, throwIfLost } from '../halt';
import { WorkSession } from '../session/session';
import { WorkDir } from '../session/WorkDirs';

/** Number of attempts to build a directory before the step fails. */
const MAX_ATTEMPTS = 3;

/** If not ready, `failure` is set unless the session was halted. */
interface Prepared {
  ready: boolean;
  failure?: AttemptResult & { status: 'Errored' };
}

/**
 * Ensures that the working directory contains exactly what the earlier
 * successful steps built. If it is missing, or stale after a failed attempt or
 * progress on another replica, replays the steps that declare `buildsWorkDir`,
 * in order. Their stored outputs do not change.
 */
export async function prepareWorkDir(
  session: WorkSession,
  index: number,
  runner: StepRunner,
): Promise<Prepared> {
  const { host } = session;
  const workDir = session.workDirs.of(session.steps[index]);
  const builders = buildersBefore(session, index);
  const expected = builders.map(attemptKey);
  try {
    for (let attempt = 1; !(await workDir.isBuiltBy(expected)); attempt++) {
      const result = await rebuild(session, workDir, builders);
      if (result === 'halted') {
        return { ready: false };
      }
      if (result === undefined) {
        await workDir.markBuilt(expected);
      } else if (result.terminal || attempt >= MAX_ATTEMPTS) {
        return { ready: false, failure: result };
      } else {
        const initialMs = host.rebuildDelayMs ?? 1_000;
        await pause(backoffDelay(attempt - 1, { initialMs }), host.halt);
      }
    }
    if (runner.buildsWorkDir) {
      await workDir.invalidate();
    }
    return { ready: haltOf(host.halt) === undefined };
  } catch (error) {
    throwIfLost(host.halt);
    return { ready: false, failure: failed(messageOf(error)) };
  }
}

/** Records that a step has finished changing the directory. */
export async function markBuilt(
  session: WorkSession,
  index: number,
): Promise<void> {
  const builders = [...buildersBefore(session, index), session.steps[index]];
  const workDir = session.workDirs.of(session.steps[index]);
  try {
    await workDir.markBuilt(builders.map(attemptKey));
  } catch (error) {
    // Without the marker the directory is rebuilt, which is slower but correct.
    session.host.logger.warn(
      `Failed to write the marker file of ${workDir.path}: ${messageOf(error)}`,
    );
  }
}

/** Returns the earlier steps that built this target's working directory. */
function buildersBefore(session: WorkSession, index: number): StepRecord[] {
  return session.steps
    .slice(0, index)
    .filter(
      step =>
        step.target === session.steps[index].target &&
        step.state === 'Succeeded' &&
        session.host.runner(step.uses)?.buildsWorkDir === true,
    );
}

function attemptKey(step: StepRecord): string {
  return `${step.id}#${step.attempts}`;
}

/** Returns undefined on success. */
async function rebuild(
  session: WorkSession,
  workDir: WorkDir,
  builders: StepRecord[],
): Promise<'halted' | (AttemptResult & { status: 'Errored' }) | undefined> {
  await workDir.clear();
  for (const step of builders) {
    const { host } = session;
    const runner = host.runner(step.uses);
    if (!runner) {
      throw new Error(`Step '${step.uses}' is no longer installed.`);
    }
    const outcome = await runAttempt(
      async signal =>
        runStep(session, {
          index: step.index,
          runner,
          ...(await renderConfig(session, step.index, runner)),
          signal,
          replay: true,
        }),
      {
        halt: host.halt,
        timeoutMs: runner.defaults?.timeout,
        graceMs: host.graceMs ?? 5_000,
      },
    );
    await host.log.flush();
    throwIfLost(host.halt);
    if (outcome.kind === 'halted') {
      return 'halted';
    }
    if (outcome.kind === 'timedOut') {
      return failed(`replaying step '${stepName(step)}' timed out.`);
    }
    if (outcome.result.status !== 'Succeeded') {
      const { message, status } = outcome.result;
      return failed(
        `replaying step '${stepName(step)}' returned ${status}: ${
          message ?? 'no reason'
        }`,
        'terminal' in outcome.result && outcome.result.terminal,
      );
    }
  }
  return undefined;
}

function failed(message: string, terminal?: boolean) {
  return {
    status: 'Errored' as const,
    message: `Failed to build the working directory: ${message}`,
    terminal,
  };
}

/** Resolves early if the session is halted. */
async function pause(milliseconds: number, halt: AbortSignal): Promise<void> {
  await sleep(milliseconds, undefined, { signal: halt }).catch(() => undefined);
}

import {
  FileDiff,
  StepChanges,
} from '@promotions/backstage-plugin-promotions-common';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { messageOf } from '../../lib/messageOf';
import { withTimeout } from '../../lib/timeout';
import { createStepContext, RenderedConfig } from '../stepContext/context';
import { WorkSession } from '../session/session';
import { limitDiffs } from './limitDiffs';

/** Maximum number of files stored per step. */
const MAX_FILES = 300;
const TIMEOUT_MS = 30_000;

type Attempt = RenderedConfig & { index: number; runner: StepRunner };

/**
 * Stores the diff of what a successful step committed. Call it before the
 * success is stored, so that a crash in between repeats both.
 *
 * @throws LeaseLostError
 */
export async function recordCommittedFiles(
  session: WorkSession,
  attempt: Attempt,
  output: Record<string, unknown> = {},
): Promise<void> {
  const { committedFiles: stored } = session.host;
  if (!stored || !attempt.runner.committedFiles) {
    return;
  }
  const step = attempt.index;
  const all = await readFiles(session, attempt, output);
  // Without `files`, it still replaces the diff of an earlier run.
  let changes: StepChanges = { step };
  if (all) {
    const others = (await stored.read())
      .filter(other => other.step !== step)
      .flatMap(({ files = [] }) => files);
    changes = {
      step,
      files: limitDiffs(all.slice(0, MAX_FILES), others),
      ...(all.length > MAX_FILES && { more: all.length - MAX_FILES }),
    };
  }
  await stored.save(changes);
}

/** Returns undefined on failure, which must not fail the step. */
async function readFiles(
  session: WorkSession,
  attempt: Attempt,
  output: Record<string, unknown>,
): Promise<FileDiff[] | undefined> {
  const { host, plan } = session;
  const { index, runner, mask, flow } = attempt;
  const step = session.steps[index];
  const { secretPaths } = session.workDirs.of(step);
  try {
    const files = await withTimeout(TIMEOUT_MS, signal =>
      runner.committedFiles!(
        createStepContext(session, {
          ...attempt,
          signal,
          replay: false,
          trace: plan.trace,
        }),
        output,
      ),
    );
    // Hide the diffs of files that may contain secrets. Unlike in a preview, they
    // have the real values, possibly in a form that the mask does not recognize.
    return files.map(({ repository, path, diff, workDirPath }) =>
      mask.json({
        repository,
        path,
        ...(secretPaths.overlaps(workDirPath)
          ? { diff: '', hidden: true }
          : { diff }),
      }),
    );
  } catch (error) {
    host.log
      .loggerFor(step, host.logger)
      .warn(
        `Failed to record the diff: ${messageOf(
          flow.error(mask.error(error)),
        )}`,
      );
    await host.log.flush();
    return undefined;
  }
}

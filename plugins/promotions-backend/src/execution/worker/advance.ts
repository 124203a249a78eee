import { nextAction } from '@promotions/backstage-plugin-promotions-common/engine';
import { applyAbort, prepareAbortSteps } from './abort';
import { finish, PassResult } from './finish';
import { haltOf, throwIfLost } from './halt';
import {
  cancelPointlessWaits,
  leaveRequestsOpen,
} from '../pullRequests/openRequests';
import { createPass, WorkPass, WorkHost } from './pass';
import { nextMeasurementAt, resetPreviousMeasurement } from './repeat';
import { runOrRetryStep } from '../retries/runOrRetryStep';
import { closeRequestsLeftOpen } from '../pullRequests/staleRequests';
import { Work } from '../../engine/work/work';

export type { PassResult } from './finish';
export { Halt } from './halt';
export type { WorkHost } from './pass';

/**
 * Runs one pass over the work: executes its steps in order until it ends or has
 * to wait. While one target waits, the others continue. The start and end of
 * each attempt are stored before the next side effect, so that any worker can
 * resume. A finished step is restarted only for another measurement.
 *
 * @param work - the stored work; not modified
 * @throws LeaseLostError if another worker owns the lease
 */
export async function advance(work: Work, host: WorkHost): Promise<PassResult> {
  const wakeAt = nextMeasurementAt(work, host.now());
  if (wakeAt) {
    return { phase: 'Running', wakeAt };
  }
  const pass = await createPass(work, host);
  await resetPreviousMeasurement(pass);
  const isStarting = work.steps.every(({ state }) => state === 'Pending');
  if (work.abortRequestedBy) {
    await prepareAbortSteps(pass);
  } else if (isStarting) {
    await closeRequestsLeftOpen(pass);
  }
  const waiting = await runSteps(pass).finally(() => pass.leases.releaseAll());
  await pass.writer.flush();
  return waiting ?? finish(pass);
}

/** Returns undefined when all steps have ended. */
async function runSteps(
  pass: WorkPass,
): Promise<Extract<PassResult, { phase: 'Running' }> | undefined> {
  const { host } = pass;
  let last: number | undefined;
  for (;;) {
    throwIfLost(host.halt);
    const halt = haltOf(host.halt);
    if (halt?.kind === 'abort' || pass.abortRequestedBy) {
      await applyAbort(pass);
    }
    const now = host.now();
    const next = nextAction(pass.steps, now, last);
    if (!next) {
      return undefined;
    }
    // After an abort, the next pass runs the abort steps with a fresh signal.
    if (halt || host.draining?.()) {
      return { phase: 'Running', wakeAt: now.toISOString() };
    }
    if (await cancelPointlessWaits(pass)) {
      continue;
    }
    if ('wakeAt' in next) {
      if (await leaveRequestsOpen(pass)) {
        continue;
      }
      return { phase: 'Running', wakeAt: next.wakeAt };
    }
    last = next.index;
    await runOrRetryStep(pass, last);
  }
}

import { nextStepAction } from '@promotions/backstage-plugin-promotions-common/internal';
import { applyAbort, prepareAbortSteps } from './abort';
import { awaitRules } from './awaitRules';
import { finish, SessionResult } from './finish';
import { haltOf, throwIfLost } from '../halt';
import {
  cancelPointlessWaits,
  leaveRequestsOpen,
} from '../pullRequests/openRequests';
import { createSession, WorkSession, WorkHost } from '../session/session';
import { nextMeasurementAt, resetPreviousMeasurement } from './repeat';
import { runOrRetryStep } from '../retries/runOrRetryStep';
import { closeRequestsLeftOpen } from '../pullRequests/staleRequests';
import { Work } from '../../engine/work/work';

export type { SessionResult } from './finish';
export { Halt } from '../halt';
export type { WorkHost } from '../session/session';

/**
 * Runs one session over the work: executes its steps in order until it ends or has
 * to wait. While one target waits, the others continue. The start and end of
 * each attempt are stored before the next side effect, so that any worker can
 * resume. A finished step is restarted only for another measurement.
 *
 * @param work - the stored work; not modified
 * @throws LeaseLostError if another worker owns the lease
 */
export async function advance(
  work: Work,
  host: WorkHost,
): Promise<SessionResult> {
  const wakeAt = nextMeasurementAt(work, host.now());
  if (wakeAt) {
    return { phase: 'Running', wakeAt };
  }
  const session = await createSession(work, host);
  await resetPreviousMeasurement(session);
  const isStarting = work.steps.every(({ state }) => state === 'Pending');
  if (work.abortRequestedBy) {
    await prepareAbortSteps(session);
  } else if (isStarting) {
    await closeRequestsLeftOpen(session);
  }
  const waiting = await runSteps(session).finally(() =>
    session.leases.releaseAll(),
  );
  await session.writer.flush();
  return waiting ?? finish(session);
}

/** Returns undefined when all steps have ended. */
async function runSteps(
  session: WorkSession,
): Promise<Extract<SessionResult, { phase: 'Running' }> | undefined> {
  const { host } = session;
  let last: number | undefined;
  for (;;) {
    throwIfLost(host.halt);
    const halt = haltOf(host.halt);
    if (halt?.kind === 'abort' || session.abortRequestedBy) {
      await applyAbort(session);
    }
    const now = host.now();
    const next = nextStepAction(session.steps, now, last);
    if (!next) {
      return undefined;
    }
    // After an abort, the next session runs the abort steps with a fresh signal.
    if (halt || host.draining?.()) {
      return { phase: 'Running', wakeAt: now.toISOString() };
    }
    if (await cancelPointlessWaits(session)) {
      continue;
    }
    if ('wakeAt' in next) {
      if (await leaveRequestsOpen(session)) {
        continue;
      }
      return { phase: 'Running', wakeAt: next.wakeAt };
    }
    if (await awaitRules(session, next.index)) {
      continue;
    }
    last = next.index;
    await runOrRetryStep(session, last);
  }
}

import {
  nextStep,
  nextTurn,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { finish, PassResult } from './finish';
import { haltOf, throwIfLost } from './halt';
import {
  cancelPointlessWaits,
  leaveRequestsOpen,
} from '../pullRequests/openRequests';
import { end, passOf, WorkPass, WorkHost } from './pass';
import { performStep } from '../retries/performStep';
import { closeRequestsLeftOpen } from '../pullRequests/staleRequests';
import { nameOf, Work } from '../../engine/work/work';

export type { PassResult } from './finish';
export { Halt } from './halt';
export type { WorkHost } from './pass';

/**
 * Runs one pass over the work: executes its steps in order until it ends or has
 * to wait. While one target waits, the others continue. The start and end of
 * each attempt are stored before the next side effect, so that any worker can
 * resume. A finished step is never restarted.
 *
 * @param work - the stored work; not modified
 * @throws LeaseLostError if another worker owns the lease
 */
export async function advance(work: Work, host: WorkHost): Promise<PassResult> {
  const pass = await passOf(work, host);
  const isStarting = work.steps.every(({ state }) => state === 'Pending');
  if (isStarting && !work.abortRequestedBy) {
    await closeRequestsLeftOpen(pass);
  }
  const rests = await perform(pass);
  await pass.written.flush();
  return rests ?? finish(pass);
}

/** Returns undefined when all steps have ended. */
async function perform(
  pass: WorkPass,
): Promise<Extract<PassResult, { phase: 'Running' }> | undefined> {
  const { host } = pass;
  let last: number | undefined;
  for (;;) {
    throwIfLost(host.halt);
    const first = nextStep(pass.steps);
    const now = host.now();
    const turn = nextTurn(pass.steps, now, last);
    if (first === undefined || !turn) {
      return undefined;
    }
    const halt = haltOf(host.halt);
    if (halt?.kind === 'abort' || pass.abortRequestedBy) {
      await end(pass, first, 'Aborted', `${nameOf(pass)} was aborted.`);
      continue;
    }
    if (halt || host.draining?.()) {
      return { phase: 'Running', wakeAt: now.toISOString() };
    }
    if (await cancelPointlessWaits(pass)) {
      continue;
    }
    if ('wakeAt' in turn) {
      if (await leaveRequestsOpen(pass)) {
        continue;
      }
      return { phase: 'Running', wakeAt: turn.wakeAt };
    }
    last = turn.index;
    await performStep(pass, last);
  }
}

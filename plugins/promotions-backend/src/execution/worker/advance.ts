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
 * One look at work that is under way: performs its steps in order until it
 * ends or has to wait; where one target waits, the others go on. The start of
 * each attempt, and its end, are stored before anything else happens, so that
 * whoever looks next goes on from there; a step that has ended is never started
 * again.
 *
 * @param work - as stored; not changed
 * @throws LeaseLostError when somebody else holds the work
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

/** Undefined when all steps have ended. */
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

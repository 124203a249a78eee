import { formatDuration } from '@promotions/backstage-plugin-promotions-common';
import { hasEnded } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ABORT_STEPS_TIMEOUT_MS,
  abortDeadline,
  abortedAt,
  stepsAfterAbort,
  stepsToAbort,
} from '../../planner/steps/abortSteps';
import { endStep } from '../../planner/steps/transitions';
import { nameOf } from '../../engine/work/work';
import { withdrawOpenEffects } from './finish';
import { saveAll, WorkSession } from '../session/session';

/**
 * Ends the steps that must not run after an abort. Only the abort steps of a
 * promotion remain, until their deadline.
 *
 * @throws LeaseLostError
 */
export async function applyAbort(session: WorkSession): Promise<void> {
  const now = session.host.now();
  const unfinished = () => session.steps.filter(step => !hasEnded(step));
  const aborted =
    session.task || session.predatesPause
      ? unfinished()
      : stepsToAbort(session);
  const message = `${nameOf(session)} was aborted.`;
  await saveAll(
    session,
    aborted.map(step => endStep(step, 'Aborted', message, now)),
  );
  if ((abortDeadline(session, now) ?? Infinity) <= now.getTime()) {
    const limit = formatDuration(ABORT_STEPS_TIMEOUT_MS);
    await saveAll(
      session,
      unfinished().map(step =>
        endStep(
          step,
          'Errored',
          `The steps after the abort timed out after ${limit}. ${
            step.message ?? ''
          }`.trim(),
          now,
        ),
      ),
    );
  }
}

/** Closes pull requests first, so that none is merged while abort steps run. */
export async function prepareAbortSteps(session: WorkSession): Promise<void> {
  await applyAbort(session);
  const isBefore = abortedAt(session) && stepsAfterAbort(session).length === 0;
  if (isBefore && !session.steps.every(hasEnded)) {
    await withdrawOpenEffects(session, 'Aborted');
  }
}

import {
  ABORT_STEPS_TIMEOUT_MS,
  abortDeadline,
  abortedAt,
  endStep,
  formatDuration,
  hasEnded,
  stepsAfterAbort,
  stepsToAbort,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { nameOf } from '../../engine/work/work';
import { withdrawOpenEffects } from './finish';
import { saveAll, WorkPass } from './pass';

/**
 * Ends the steps that must not run after an abort. Only the abort steps of a
 * promotion remain, until their deadline.
 *
 * @throws LeaseLostError
 */
export async function applyAbort(pass: WorkPass): Promise<void> {
  const now = pass.host.now();
  const unfinished = () => pass.steps.filter(step => !hasEnded(step));
  const aborted =
    pass.task || pass.predatesPause ? unfinished() : stepsToAbort(pass);
  const message = `${nameOf(pass)} was aborted.`;
  await saveAll(
    pass,
    aborted.map(step => endStep(step, 'Aborted', message, now)),
  );
  if ((abortDeadline(pass, now) ?? Infinity) <= now.getTime()) {
    const limit = formatDuration(ABORT_STEPS_TIMEOUT_MS);
    await saveAll(
      pass,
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
export async function prepareAbortSteps(pass: WorkPass): Promise<void> {
  await applyAbort(pass);
  const isBefore = abortedAt(pass) && stepsAfterAbort(pass).length === 0;
  if (isBefore && !pass.steps.every(hasEnded)) {
    await withdrawOpenEffects(pass, 'Aborted');
  }
}

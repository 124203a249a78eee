import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { stepLimits } from '@promotions/backstage-plugin-promotions-common/internal';
import { endAttempt, endStep } from '../../planner/steps/transitions';
import {
  pointlessWaits,
  skippableWaits,
} from '../../planner/steps/openRequests';
import { haltOf } from '../halt';
import { saveAll, WorkSession } from '../session/session';
import { runOrRetryStep } from '../retries/runOrRetryStep';
import { definitionOf } from '../../engine/work/work';

/**
 * Stops waiting for the remaining pull requests once enough targets have
 * succeeded. The health check of `git-open-pr` tracks them from then on.
 *
 * @returns false if the promotion still needs them and nothing was done
 */
export async function leaveRequestsOpen(
  session: WorkSession,
): Promise<boolean> {
  const { host, plan, steps } = session;
  const waits = skippableWaits(plan.stage, steps);
  // Poll once more, so that a request that was just merged or closed is not
  // reported as open.
  for (const { index, state } of waits) {
    if (state === 'Running' && !haltOf(host.halt)) {
      await runOrRetryStep(session, index);
    }
  }
  if (!haltOf(host.halt)) {
    await saveAll(
      session,
      skippableWaits(plan.stage, steps).map(step =>
        endStep(
          step,
          'Skipped',
          'Not awaited: enough targets succeeded. The pull request was left open and is tracked on the stage.',
          host.now(),
        ),
      ),
    );
  }
  return waits.length > 0;
}

/**
 * Fails the steps that wait for a merge after the promotion has failed in
 * another target, so that it ends and closes their pull requests.
 *
 * @returns whether there were any
 */
export async function cancelPointlessWaits(
  session: WorkSession,
): Promise<boolean> {
  const cancelled = pointlessWaits(session.plan.stage, session.steps).map(
    ({ step, failedTarget }): StepRecord =>
      endAttempt(
        step,
        {
          status: 'Failed',
          message: `Stopped waiting because ${failedTarget} failed.`,
          terminal: true,
        },
        stepLimits(definitionOf(session, step.index)),
        session.host.now(),
      ),
  );
  await saveAll(session, cancelled);
  return cancelled.length > 0;
}

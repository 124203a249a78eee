import {
  GIT_STEP,
  isHarmless,
  PIPELINE_ARCHIVED,
  STEPS_THAT_WAIT_FOR_MERGE,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { definitionOf } from '../../engine/work/work';
import { save, WorkSession } from '../session/session';

const POLL_MS = 15_000;

/**
 * Keeps a step from changing anything while its stage or pipeline is missing, or its stage has
 * left the environment that the steps write to. This cannot be left to the pass that ends the
 * work, which may be late. The step waits instead of failing, because a renamed pipeline returns.
 *
 * @returns whether the step must wait
 */
export async function awaitRules(
  session: WorkSession,
  index: number,
): Promise<boolean> {
  const { host, steps, abortRequestedBy } = session;
  const step = steps[index];
  // A promotion's wait for a merge has its own check, and marks its pull request.
  const isChecked =
    host.mergeBlockers && STEPS_THAT_WAIT_FOR_MERGE.includes(step.uses);
  // A running step may finish applying what a promotion has published.
  const followsWrite =
    step.uses !== GIT_STEP.push &&
    !session.task &&
    steps.some(({ left }) => left?.length);
  const isApplying = followsWrite && step.state === 'Running';
  if (
    abortRequestedBy ||
    isChecked ||
    isApplying ||
    isHarmless(host.runner(step.uses), definitionOf(session, index).with)
  ) {
    return false;
  }
  const message = await host.whyUndeclared?.(!session.task && !followsWrite);
  // A step that has requested a rerun is also pending with a message, but has no `wakeAt`.
  const wasWaiting = step.state === 'Pending' && step.message && step.wakeAt;
  // eslint-disable-next-line no-restricted-syntax -- A stored step has only this constant to say that it waited.
  if (message || wasWaiting || step.message === PIPELINE_ARCHIVED) {
    const wakeAt =
      message && new Date(host.now().getTime() + POLL_MS).toISOString();
    await save(session, { ...step, message, wakeAt });
  }
  return message !== undefined;
}

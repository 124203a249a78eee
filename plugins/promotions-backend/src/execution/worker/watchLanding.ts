import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  awaitsUser,
  CONTROLLER_STEPS,
  findLanding,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Registry } from '../../engine/registry';
import { Work } from '../../engine/work/work';

/**
 * Returns a function that takes the steps which a session has just stored, and
 * reports whether the engine needs a pass: a promotion that keeps running has
 * published its change, has begun to wait for a deployment tool, or has begun
 * or ended a wait for a person.
 */
export function watchLanding(work: Work, runners: Registry['steps']) {
  const steps = [...work.steps];
  const summarize = () => {
    const running = steps.filter(({ state }) => state === 'Running');
    const landing = findLanding(steps, work.plan.stage.promotion.steps, uses =>
      runners.get(uses),
    );
    const waits = running
      .filter(({ uses }) => CONTROLLER_STEPS.includes(uses))
      .map(({ index, output }) => [index, output?.isHookRunning ?? false]);
    const isNews =
      running.length > 0 && landing && (!landing.uncertain || waits.length > 0);
    return isNews
      ? JSON.stringify([landing.state, landing.rollout, waits])
      : undefined;
  };
  let reported = summarize();
  const isWaiting = () =>
    awaitsUser({ waitingSteps: steps.filter(it => it.state === 'Running') });
  return (stored: StepRecord[]): boolean => {
    const wasWaiting = isWaiting();
    stored.forEach(step => (steps[step.index] = step));
    const summary = summarize() ?? reported;
    const hasChanged = summary !== reported;
    reported = summary;
    return hasChanged || isWaiting() !== wasWaiting;
  };
}

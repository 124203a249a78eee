import {
  GIT_STEP,
  isHarmless,
  PIPELINE_ARCHIVED,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { definitionOf } from '../../engine/work/work';
import { save, WorkSession } from '../session/session';

const POLL_MS = 15_000;

/**
 * Keeps a step from changing anything while its stage or pipeline is missing.
 * The pass that ends the promotion may be late, and a renamed pipeline returns.
 *
 * @returns when to check again, if the step must wait
 */
export async function awaitRules(
  session: WorkSession,
  index: number,
): Promise<string | undefined> {
  const { host, steps, abortRequestedBy } = session;
  const step = steps[index];
  const isStarting = step.state === 'Pending';
  const mayWrite =
    (isStarting || step.uses === GIT_STEP.push) &&
    !isHarmless(host.runner(step.uses), definitionOf(session, index).with);
  if (!mayWrite || abortRequestedBy) {
    return undefined;
  }
  const message = await host.whyUndeclared?.();
  if (
    message !== step.message &&
    (message || step.message === PIPELINE_ARCHIVED)
  ) {
    await save(session, { ...step, message });
  }
  return message && new Date(host.now().getTime() + POLL_MS).toISOString();
}

import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { hasEnded } from '@promotions/backstage-plugin-promotions-common/internal';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { idempotencyKeyOf } from '../../engine/work/work';
import { WorkSession } from './session';

/** Whether a step changes nothing but the working directory and its output. */
export function isRerunnable(runner: StepRunner | undefined): boolean {
  return Boolean(runner?.buildsWorkDir || runner?.pure);
}

/**
 * Returns the steps that `redoFrom` reruns. Empty if no earlier step has the
 * key.
 */
export function stepsToRerun(
  session: WorkSession,
  requester: StepRecord,
  from: string,
): StepRecord[] {
  const before = session.steps
    .slice(0, requester.index)
    .filter(step => step.target === requester.target && hasEnded(step));
  const first = before.findIndex(
    step => idempotencyKeyOf(session, step) === from,
  );
  return before.filter(
    (step, position) =>
      first >= 0 &&
      (position === first ||
        (position > first && isRerunnable(session.host.runner(step.uses)))),
  );
}

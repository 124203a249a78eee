import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { stepName } from '@promotions/backstage-plugin-promotions-common/internal';
import { StepRevision } from '@promotions/backstage-plugin-promotions-node';
import { resetStep, endStep } from '../../planner/steps/transitions';
import { WorkSession, save, saveAll } from '../session/session';
import { idempotencyKeyOf } from '../../engine/work/work';
import { stepsToRerun } from '../session/stepsToRerun';

/**
 * Reruns earlier steps for a step that found their results outdated, and then
 * that step, within its remaining timeout. All resets are stored in one
 * transaction, so that another worker can resume.
 *
 * @param requester - the requesting step, with its result applied
 * @param from - idempotency key of the first step to rerun
 * @param immediately - ignores the requester's delay
 */
export async function redo(
  session: WorkSession,
  requester: StepRecord,
  from: string,
  immediately: boolean,
): Promise<void> {
  const { host } = session;
  const toRerun = stepsToRerun(session, requester, from);
  if (toRerun.length === 0) {
    const message = `Cannot rerun an earlier step: no step has the key '${from}'.`;
    await save(session, endStep(requester, 'Errored', message, host.now()));
    return;
  }
  const { wakeAt, ...rest } = requester;
  const [earliest, ...others] = toRerun.map(resetStep);
  // Reset to Pending, so that it starts only if the rerun steps succeed.
  const changed: StepRecord[] = [
    immediately ? earliest : { ...earliest, wakeAt },
    ...others,
    { ...rest, state: 'Pending' },
  ];
  for (const step of toRerun) {
    host.log
      .loggerFor(step, host.logger)
      .info(
        `Rerunning for step '${stepName(requester)}': ${requester.message}`,
      );
  }
  await host.log.flush();
  await saveAll(session, changed);
}

/** Returns the earlier steps whose results a step has revised, as revised. */
export function revisedSteps(
  session: WorkSession,
  requester: StepRecord,
  revisions: StepRevision[],
): StepRecord[] {
  return session.steps.slice(0, requester.index).flatMap(step => {
    const key = idempotencyKeyOf(session, step);
    const revision = revisions.find(({ step: other }) => other === key);
    return revision && step.state === 'Succeeded'
      ? {
          ...step,
          message: revision.message,
          output: { ...step.output, ...revision.output },
        }
      : [];
  });
}

import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  resetStep,
  endStep,
  hasEnded,
  stepName,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { WorkPass, save, saveAll } from '../worker/pass';
import { idempotencyKeyOf } from '../../engine/work/work';

/**
 * Reruns earlier steps for a step that found their results outdated, and then
 * that step, within its remaining timeout. All resets are stored in one
 * transaction, so that another worker can resume.
 *
 * @param requester - the requesting step, with its result applied
 * @param from - idempotency key of the first step to rerun
 */
export async function redo(
  pass: WorkPass,
  requester: StepRecord,
  from: string,
): Promise<void> {
  const { host } = pass;
  const before = pass.steps
    .slice(0, requester.index)
    .filter(step => step.target === requester.target && hasEnded(step));
  const first = before.findIndex(step => idempotencyKeyOf(pass, step) === from);
  if (first < 0) {
    const message = `Cannot rerun an earlier step: no step has the key '${from}'.`;
    await save(pass, endStep(requester, 'Errored', message, host.now()));
    return;
  }
  const toRerun = before.slice(first).filter((step, position) => {
    const runner = host.runner(step.uses);
    return position === 0 || runner?.buildsWorkDir || runner?.pure;
  });
  const { wakeAt, ...rest } = requester;
  const [earliest, ...others] = toRerun.map(resetStep);
  // Reset to Pending, so that it starts only if the rerun steps succeed.
  const changed: StepRecord[] = [
    { ...earliest, wakeAt },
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
  await saveAll(pass, changed);
}

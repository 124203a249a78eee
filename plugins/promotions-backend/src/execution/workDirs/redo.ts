import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  beginAnew,
  endStep,
  hasEnded,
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
  asking: StepRecord,
  from: string,
): Promise<void> {
  const { host } = pass;
  const before = pass.steps
    .slice(0, asking.index)
    .filter(step => step.target === asking.target && hasEnded(step));
  const first = before.findIndex(step => idempotencyKeyOf(pass, step) === from);
  if (first < 0) {
    const message = `Cannot rerun an earlier step: no step has the key '${from}'.`;
    await save(pass, endStep(asking, 'Errored', message, host.now()));
    return;
  }
  const again = before.slice(first).filter((step, place) => {
    const runner = host.runner(step.uses);
    return place === 0 || runner?.buildsWorkDir || runner?.pure;
  });
  const { wakeAt, ...rest } = asking;
  const [earliest, ...others] = again.map(beginAnew);
  // Reset to Pending, so that it starts only if the rerun steps succeed.
  const changed: StepRecord[] = [
    { ...earliest, wakeAt },
    ...others,
    { ...rest, state: 'Pending' },
  ];
  for (const step of again) {
    host.log
      .loggerFor(step, host.logger)
      .info(`Rerunning for step '${asking.id}': ${asking.message}`);
  }
  await host.log.flush();
  await saveAll(pass, changed);
}

import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  beginAnew,
  endStep,
  hasEnded,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { WorkPass, save, saveAll } from '../worker/pass';
import { idempotencyKeyOf } from '../../engine/work/work';

/**
 * Has steps done anew for one that has found that they worked on something
 * which is no longer so; then it is asked again, in the time that it has. What
 * is to be done is stored at once, so that whoever goes on does all of it.
 *
 * @param asking - as after its answer
 * @param from - idempotency key of the first step to be done anew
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
    const message = `It asks for an earlier step to run again, but there is none with the key '${from}'.`;
    await save(pass, endStep(asking, 'Errored', message, host.now()));
    return;
  }
  const again = before.slice(first).filter((step, place) => {
    const runner = host.runner(step.uses);
    return place === 0 || runner?.buildsWorkDir || runner?.pure;
  });
  const { wakeAt, ...rest } = asking;
  const [earliest, ...others] = again.map(beginAnew);
  // It starts only where those before it have succeeded, as at first.
  const changed: StepRecord[] = [
    { ...earliest, wakeAt },
    ...others,
    { ...rest, state: 'Pending' },
  ];
  for (const step of again) {
    host.log
      .loggerFor(step, host.logger)
      .info(`It runs again for step '${asking.id}': ${asking.message}`);
  }
  await host.log.flush();
  await saveAll(pass, changed);
}

import { PromotionsConfig } from '../config';
import { Engine } from '../../engine/createEngine';
import { StepWorker } from '../../execution/worker/StepWorker';
import { WorkRef } from '../../database/Store';
import { WorkHandler, WorkHandlers } from '../../queue/WorkQueue';
import { Fleet } from '../../fleet/scope';

/** Creates a queue handler for each kind of work. */
export function workHandlers({
  engine,
  fleet,
  worker,
  limits,
}: {
  engine: Pick<Engine, 'reconcile'>;
  fleet: Pick<Fleet, 'trains'>;
  worker: Pick<StepWorker, 'run' | 'woken'>;
  limits: Pick<PromotionsConfig['limits'], 'passes' | 'promotions' | 'tasks'>;
}): WorkHandlers {
  const steps = (kind: WorkRef['kind'], concurrency: number): WorkHandler => ({
    concurrency,
    run: id => worker.run({ kind, id }),
    woken: id => worker.woken({ id }),
  });
  return {
    pipeline: {
      concurrency: limits.passes,
      // Reconciling stores the next wake-up time along with its result.
      run: async id => {
        await engine.reconcile(id);
        return undefined;
      },
    },
    promotion: steps('promotion', limits.promotions),
    task: steps('task', limits.tasks),
    train: fleet.trains,
  };
}

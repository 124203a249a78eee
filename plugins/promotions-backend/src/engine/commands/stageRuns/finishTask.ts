import {
  ConditionWatch,
  PromotionPhase,
} from '@promotions/backstage-plugin-promotions-common';
import {
  taskEnded,
  tell,
  withHealthChecks,
  withTaskUpdates,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { TaskLease } from '../../../database/Store';
import {
  changePipeline,
  EngineSnapshot,
  PipelineAccess,
} from '../../changePipeline';
import { checksWith } from '../../healthChecks';

/**
 * Ends a task for the worker that holds it. What follows for its run, and for
 * what waits for that, is written in the same transaction.
 *
 * @param phase - that its steps ended with
 * @param healthChecks - what is watched from its success on, for as long as
 * its freight is in the stage
 * @throws LeaseLostError when the worker does not hold it any more, also
 * because it was ended from outside
 */
export async function finishTask(
  access: PipelineAccess,
  { task, pipelineId, fence }: Pick<TaskLease, 'task' | 'pipelineId' | 'fence'>,
  phase: Exclude<PromotionPhase, 'Pending' | 'Running'>,
  message?: string,
  healthChecks: ConditionWatch[] = [],
): Promise<void> {
  const finish = (snapshot: EngineSnapshot, now: Date) => {
    const { tasksUpdated, timeline } = taskEnded({
      snapshot,
      task,
      phase,
      message,
      now,
    });
    const after = tell(withTaskUpdates(snapshot, tasksUpdated), ...timeline);
    return {
      next:
        phase === 'Succeeded' && healthChecks.length > 0
          ? withHealthChecks(
              after,
              task,
              checksWith(snapshot, task, healthChecks),
            )
          : after,
      result: undefined,
    };
  };
  await changePipeline(access, pipelineId, finish, {
    holder: { ref: { kind: 'task', id: task.id }, fence },
  });
}

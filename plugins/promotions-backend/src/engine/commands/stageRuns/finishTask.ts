import {
  ConditionWatch,
  Measurements,
  PromotionPhase,
} from '@promotions/backstage-plugin-promotions-common';
import { taskEnded } from '../../../planner/pass/tasks';
import { append } from '../../../planner/pass/state/appended';
import { withHealthChecks } from '../../../planner/pass/state/stays';
import { withTaskUpdates } from '../../../planner/pass/state/work';
import { TaskLease } from '../../../database/Store';
import { changePipeline } from '../../changePipeline';
import { checksWith } from '../../healthChecks';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Ends a task on behalf of its lease owner. The consequences for its run, and
 * for anything waiting on that, are written in the same transaction.
 *
 * @param phase - the result of the task's steps
 * @param healthChecks - conditions to watch after success, while the freight is
 * in the stage
 * @throws LeaseLostError if the worker has lost its lease, or the task was
 * ended externally
 */
export async function finishTask(
  access: PipelineAccess,
  { task, pipelineId, fence }: Pick<TaskLease, 'task' | 'pipelineId' | 'fence'>,
  phase: Exclude<PromotionPhase, 'Pending' | 'Running'>,
  message?: string,
  healthChecks: ConditionWatch[] = [],
  measurements?: Measurements,
  cause?: string,
): Promise<void> {
  const finish = (snapshot: EngineSnapshot, now: Date) => {
    const { tasksUpdated, timeline } = taskEnded({
      snapshot,
      task,
      phase,
      message,
      cause,
      measurements,
      now,
    });
    const after = append(
      withTaskUpdates(snapshot, tasksUpdated),
      'timeline',
      timeline,
    );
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

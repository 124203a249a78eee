import { StageTask } from '@promotions/backstage-plugin-promotions-common';
import { withTaskUpdates } from '../../../planner/pass/state/work';
import { TaskLease } from '../../../database/Store';
import { changePipeline } from '../../changePipeline';
import { PipelineAccess } from '../../PipelineAccess';

export type TaskProgress = Pick<StageTask, 'measurements' | 'message'>;

/**
 * Stores the measurements of a task that continues, on behalf of its lease
 * owner.
 *
 * @throws LeaseLostError
 */
export async function saveTaskProgress(
  access: PipelineAccess,
  { task, pipelineId, fence }: Pick<TaskLease, 'task' | 'pipelineId' | 'fence'>,
  progress: TaskProgress,
): Promise<void> {
  await changePipeline(
    access,
    pipelineId,
    snapshot => ({
      next: withTaskUpdates(snapshot, [
        { id: task.id, state: 'Progressing', ...progress },
      ]),
      result: undefined,
    }),
    { holder: { ref: { kind: 'task', id: task.id }, fence } },
  );
}

import { ConflictError } from '@backstage/errors';
import { StageRun } from '@promotions/backstage-plugin-promotions-common';
import { Possible } from '@promotions/backstage-plugin-promotions-common/internal';
import { leadingRun } from '../../../planner/pass/runsTogether';
import { RunChanges } from '../../../planner/pass/reruns';
import { append } from '../../../planner/pass/state/appended';
import { withRuns, withTaskUpdates } from '../../../planner/pass/state/work';
import { changePipeline } from '../../changePipeline';
import { findRun } from '../../queries/getRun';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Changes a run. The pass in the same write creates its tasks or concludes it.
 *
 * @param decide - may return a changed `snapshot` to apply its changes to
 * @throws NotFoundError
 */
export async function changeRun(
  access: PipelineAccess,
  runId: string,
  decide: (
    snapshot: EngineSnapshot,
    run: StageRun,
    now: Date,
  ) => RunChanges & { snapshot?: EngineSnapshot },
): Promise<StageRun> {
  const { run: stored, pipelineId } = await findRun(access, runId);
  await changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      // A run that is not in the snapshot has ended and no longer changes.
      const run = snapshot.runs.find(({ id }) => id === runId) ?? stored;
      const changes = decide(snapshot, leadingRun(snapshot, run), now);
      const {
        snapshot: base = snapshot,
        runs,
        tasksUpdated,
        timeline,
      } = changes;
      const after = withTaskUpdates(withRuns(base, runs), tasksUpdated);
      return { next: append(after, 'timeline', timeline), result: undefined };
    },
    { freight: [stored.freight] },
  );
  return (await findRun(access, runId)).run;
}

/** @throws ConflictError */
export function assertPossible({ possible, reason }: Possible): void {
  if (!possible) {
    throw new ConflictError(reason);
  }
}

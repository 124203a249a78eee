import { StageRun } from '@promotions/backstage-plugin-promotions-common';
import { canAbort } from '@promotions/backstage-plugin-promotions-common/internal';
import { abortRun as abortionOf } from '../../../planner/pass/reruns';
import { Actor } from '../../callers';
import { assertPossible, changeRun } from './changeRun';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Aborts a run and its running tasks.
 *
 * @throws ConflictError if the run has already ended
 */
export async function abortRun(
  access: PipelineAccess,
  runId: string,
  actor: Actor,
): Promise<StageRun> {
  return changeRun(access, runId, (snapshot, run, now) => {
    assertPossible(canAbort({ snapshot, run }));
    return abortionOf({ snapshot, run, actor: actor.ref, now });
  });
}

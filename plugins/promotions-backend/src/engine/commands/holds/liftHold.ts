import { NotAllowedError, NotFoundError } from '@backstage/errors';
import { holdManagePermission } from '@promotions/backstage-plugin-promotions-common';
import {
  findHold,
  originKey,
  permissionToLift,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { withAcceptedChanges } from '../../../planner/pass/state/desiredStates';
import { changePipeline } from '../../changePipeline';
import { Actor } from '../../callers';
import { resume } from './holds';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Resumes automation, which may then overwrite an outside change.
 *
 * @throws NotFoundError if the hold does not exist
 * @throws NotAllowedError if it is deliberate, and the caller may only promote
 */
export async function liftHold(
  access: PipelineAccess,
  pipelineId: string,
  request: { stage: string; origin: string; mayOnlyPromote?: boolean },
  actor: Actor,
): Promise<void> {
  const { stage, origin: name, mayOnlyPromote } = request;
  await changePipeline(access, pipelineId, (snapshot, now) => {
    const { origin } = originKey(snapshot.pipeline, name);
    const hold = findHold(snapshot, stage, origin);
    if (mayOnlyPromote && (!hold || permissionToLift(hold) === 'hold')) {
      throw new NotAllowedError(
        `Permission denied: requires ${holdManagePermission.name} in stage ${stage}, unless a rollback or an outside change paused its automation.`,
      );
    }
    if (!hold) {
      throw new NotFoundError(
        `Automation is not paused for origin ${origin} in ${stage}.`,
      );
    }
    return {
      next: resume(
        withAcceptedChanges(snapshot, stage),
        { stage, origin },
        actor,
        now,
      ),
      result: undefined,
    };
  });
}

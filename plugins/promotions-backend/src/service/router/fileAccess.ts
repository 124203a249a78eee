import {
  gateApprovePermission,
  gateOverridePermission,
  PipelineSummary,
  promotionCreatePermission,
  Stage,
  StagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { Engine } from '../../engine/createEngine';
import { Caller } from '../../permissions/Caller';

/**
 * Diffs show repository content that a caller may not otherwise have access to.
 * Callers who may promote see all of the stage's, and others those of the
 * freight in their inbox.
 */
export async function fileAccess(
  engine: Engine,
  caller: Caller,
  pipeline: PipelineSummary,
  stage: Stage,
) {
  const may = (permission: StagePermission) =>
    caller.mayInStage(permission, pipeline, stage);
  const all = await may(promotionCreatePermission);
  const approveIn =
    !all && (await may(gateApprovePermission)) ? [stage.name] : [];
  const overrideIn =
    !all && (await may(gateOverridePermission)) ? [stage.name] : [];
  const inbox =
    approveIn.length + overrideIn.length > 0
      ? await engine.inboxOf(pipeline.id, approveIn, caller.actor, overrideIn)
      : [];
  return { all, inbox };
}

import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  dryRunMember,
  MemberRefusedError,
} from '../../engine/commands/trains/membership';
import { EngineSnapshot } from '../../engine/administration/rules';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { Caller } from '../../permissions/Caller';
import { VisiblePipeline } from '../../permissions/visibility/VisiblePipeline';
import { waitingFor } from '../../planner/pass/requests';

type MemberPreview =
  | { promotion: Promotion; refusal?: undefined }
  | {
      promotion?: undefined;
      /** For the caller. */
      refusal: string;
      /** For every reader of the stage. */
      storedRefusal: string;
    };

/** Dry-runs the request of a member, and hides the stages that the caller may not view. */
export async function previewMember(
  access: PipelineAccess,
  caller: Caller,
  snapshot: EngineSnapshot,
  request: Parameters<typeof dryRunMember>[2],
): Promise<MemberPreview> {
  const pipeline = await VisiblePipeline.of(
    access.store,
    caller,
    snapshot.summary,
  );
  try {
    const promotion = await dryRunMember(access, snapshot, request);
    return {
      promotion: (await pipeline.narrowing(promotion)).promotion(promotion),
    };
  } catch (error) {
    if (!(error instanceof MemberRefusedError)) {
      throw error;
    }
    const { decision, message } = error;
    const refusal = decision
      ? waitingFor((await pipeline.narrowing(decision)).decision(decision))
      : message;
    return { refusal, storedRefusal: message };
  }
}

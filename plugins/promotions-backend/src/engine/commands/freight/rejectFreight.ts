import { RejectFreightRequest } from '@promotions/backstage-plugin-promotions-common';
import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { withRejection } from '../../../planner/pass/state/freight';
import { changePipeline } from '../../changePipeline';
import { Actor } from '../../callers';
import { findFreight, findStage } from '../../lookup';
import { PipelineAccess } from '../../PipelineAccess';

/** Blocks freight from one stage and its environment, or from all stages. */
export async function rejectFreight(
  access: PipelineAccess,
  pipelineId: string,
  request: RejectFreightRequest,
  actor: Actor,
): Promise<void> {
  const { stage, reason } = request;
  await changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const freight = findFreight(snapshot, request.freight);
      const stages =
        stage === undefined
          ? snapshot.pipeline.stages
          : [findStage(snapshot, stage)];
      const isRepeated = freight.status.rejections.some(
        it => it.stage === stage && it.by === actor.ref && it.reason === reason,
      );
      if (isRepeated) {
        return { result: undefined };
      }
      const at = now.toISOString();
      // Replaces an earlier rejection for the same stage, and must not narrow
      // it.
      const earlier = freight.status.rejections.find(it => it.stage === stage);
      const environments = [
        ...new Set([
          ...(earlier?.environments ?? []),
          ...stages.flatMap(({ environment }) => environment ?? []),
        ]),
      ];
      const rejection = {
        stage,
        ...(environments.length > 0 && { environments }),
        reason,
        by: actor.ref,
        at,
      };
      const after = withRejection(snapshot, freight.id, rejection);
      return {
        next: appendTimeline(after, {
          at,
          kind: 'freight.rejected',
          actor: actor.ref,
          stage,
          freight: freight.id,
          message: `${displayVersion(freight)} was rejected${
            stage ? ` for ${stage}` : ''
          }. ${reason}`,
        }),
        result: undefined,
      };
    },
    { freight: [request.freight] },
  );
}

import { NotFoundError } from '@backstage/errors';
import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { withoutRejection } from '../../../planner/pass/state/freight';
import { changePipeline } from '../../changePipeline';
import { Actor } from '../../callers';
import { findFreight } from '../../lookup';
import { PipelineAccess } from '../../PipelineAccess';

/** @throws NotFoundError if the rejection does not exist */
export async function liftRejection(
  access: PipelineAccess,
  pipelineId: string,
  request: { stage?: string; freight: string },
  actor: Actor,
): Promise<void> {
  const { stage } = request;
  await changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const freight = findFreight(snapshot, request.freight);
      const about = stage ? ` for ${stage}` : '';
      if (!freight.status.rejections.some(r => r.stage === stage)) {
        throw new NotFoundError(
          `${displayVersion(
            freight,
          )} has no rejection of its own${about}. Specify the version and stage that were rejected.`,
        );
      }
      const at = now.toISOString();
      const lifted = { stage, by: actor.ref, at };
      return {
        next: appendTimeline(withoutRejection(snapshot, freight.id, lifted), {
          at,
          kind: 'freight.rejectionLifted',
          actor: actor.ref,
          stage,
          freight: freight.id,
          message: `The rejection of ${displayVersion(
            freight,
          )}${about} was withdrawn.`,
        }),
        result: undefined,
      };
    },
    { freight: [request.freight] },
  );
}

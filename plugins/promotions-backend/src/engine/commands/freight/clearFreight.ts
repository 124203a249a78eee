import { ClearFreightRequest } from '@promotions/backstage-plugin-promotions-common';
import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { withClearing } from '../../../planner/pass/state/freight';
import { changePipeline } from '../../changePipeline';
import { Actor } from '../../callers';
import {
  assertNotExternal,
  findFreight,
  findPermittedStage,
} from '../../lookup';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Exempts freight from a stage's upstream and soak requirements, but not from
 * its gates.
 */
export async function clearFreight(
  access: PipelineAccess,
  pipelineId: string,
  request: ClearFreightRequest,
  actor: Actor,
): Promise<void> {
  const { reason } = request;
  await changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const found = findPermittedStage(snapshot, request.stage, actor);
      assertNotExternal(found);
      const stage = found.name;
      const freight = findFreight(snapshot, request.freight);
      const at = now.toISOString();
      const where = { stage, freight: freight.id };
      const after = withClearing(snapshot, where, {
        by: actor.ref,
        at,
        reason,
      });
      return {
        next: appendTimeline(after, {
          at,
          kind: 'freight.cleared',
          actor: actor.ref,
          ...where,
          message: `${displayVersion(
            freight,
          )} skips upstream stages for ${stage}.${reason ? ` ${reason}` : ''}`,
        }),
        result: undefined,
      };
    },
    { freight: [request.freight] },
  );
}

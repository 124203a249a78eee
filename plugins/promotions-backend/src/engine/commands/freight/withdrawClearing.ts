import { NotFoundError } from '@backstage/errors';
import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { withoutClearing } from '../../../planner/pass/state/freight';
import { changePipeline } from '../../changePipeline';
import { Actor } from '../../callers';
import { findFreight } from '../../lookup';
import { PipelineAccess } from '../../PipelineAccess';

/**
 * Withdraws a clearing. Freight that has already entered the stage stays. Also
 * works if the stage has been removed.
 *
 * @throws NotFoundError if the clearing does not exist
 */
export async function withdrawClearing(
  access: PipelineAccess,
  pipelineId: string,
  request: { stage: string; freight: string },
  actor: Actor,
): Promise<void> {
  const { stage } = request;
  await changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const freight = findFreight(snapshot, request.freight);
      if (!Object.hasOwn(freight.status.clearedFor, stage)) {
        throw new NotFoundError(
          `${displayVersion(
            freight,
          )} does not skip upstream stages for ${stage}.`,
        );
      }
      const where = { stage, freight: freight.id };
      return {
        next: appendTimeline(withoutClearing(snapshot, where), {
          at: now.toISOString(),
          kind: 'freight.clearingWithdrawn',
          actor: actor.ref,
          ...where,
          message: `${displayVersion(
            freight,
          )} no longer skips upstream stages for ${stage}.`,
        }),
        result: undefined,
      };
    },
    { freight: [request.freight] },
  );
}

import { ConflictError } from '@backstage/errors';
import {
  displayVersion,
  markRetracted,
  whyNotRetractable,
  withCause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { changeFreight } from '../../../planner/pass/state/freight';
import { Actor } from '../../callers';
import { changePipeline } from '../../changePipeline';
import { findFreight, withoutStatus } from '../../lookup';
import { PipelineAccess } from '../../PipelineAccess';

/** @throws ConflictError if a final stage runs it, or may need it for a rollback */
export async function retractFreight(
  access: PipelineAccess,
  pipelineId: string,
  { freight: id, reason }: { freight: string; reason?: string },
  actor: Actor,
): Promise<void> {
  await changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const freight = findFreight(snapshot, id);
      if (freight.withdrawn?.retractedBy) {
        return { result: undefined };
      }
      const refusal = whyNotRetractable(snapshot, freight);
      if (refusal) {
        throw new ConflictError(refusal);
      }
      const at = now.toISOString();
      const update = markRetracted(withoutStatus(freight), {
        by: actor.ref,
        at,
        reason,
      });
      const next = appendTimeline(changeFreight(snapshot, id, update), {
        at,
        kind: 'freight.retracted',
        actor: actor.ref,
        freight: id,
        message: withCause(`${displayVersion(freight)} was retracted`, reason),
      });
      return { next, result: undefined };
    },
    // Read all freight, because the version that takes its place can be of any age.
    { partial: false },
  );
}

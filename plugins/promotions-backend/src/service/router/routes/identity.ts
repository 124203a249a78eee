import { ConflictError, InputError } from '@backstage/errors';
import { PipelineIdentity } from '@promotions/backstage-plugin-promotions-common';
import {
  confirmationRefusal,
  resourceOf,
} from '../../../catalog/identity/permissions';
import { Handlers } from '../handlers';
import { HandlerSources } from '../HandlerSources';

/** Handlers that confirm whether a pipeline is new or continues an earlier one. */
export function identityHandlers({ templates }: HandlerSources): Handlers {
  const { identities } = templates;
  return {
    async getPipelineIdentity({ caller, pipeline }) {
      const { current, predecessors } = await identities.withPredecessors(
        pipeline.id,
      );
      const refusal = (selected: typeof current) =>
        confirmationRefusal(caller, current, predecessors, selected);
      const body: PipelineIdentity = { predecessors: [] };
      for (const previous of predecessors) {
        const { id, entityRef, name } = previous.summary;
        const [isReadable] = await caller.readable([resourceOf(previous)]);
        body.predecessors.push({
          pipeline: isReadable && { id, entityRef, name },
          shared: current.resembles.find(each => each.id === id)!.shared,
          refusal:
            (await identities.blocker(current, previous)) ??
            (await refusal(previous)),
        });
      }
      if (predecessors.length > 0) {
        body.refusal = await refusal(current);
      }
      return body;
    },

    async confirmPipeline(call) {
      const { pipeline, actor, body, current, predecessors, selected } = call;
      if (predecessors.length === 0 || current.summary.state === 'Archived') {
        throw new ConflictError('The pipeline does not need confirmation.');
      }
      if (!selected) {
        throw new InputError(
          `continues: this pipeline does not resemble ${body.continues}. Use the ID of one of its predecessors, or null.`,
        );
      }
      const confirmation = { confirmedBy: actor.ref, reason: body.reason };
      const summary = await (selected === current
        ? identities.confirmAsNew(current, confirmation)
        : identities.continue(current, selected, confirmation));
      return (await pipeline.narrowing()).summary(summary);
    },
  };
}

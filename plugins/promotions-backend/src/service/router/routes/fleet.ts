import { findCommits } from '../../../fleet/bulk/findCommits';
import { findVersions } from '../../../fleet/bulk/findVersions';
import { planBulk } from '../../../fleet/bulk/planBulk';
import { FleetCalendar } from '../../../fleet/calendar/FleetCalendar';
import { Delivery } from '../../../fleet/delivery/Delivery';
import { readChoices } from '../../../fleet/matrix/readChoices';
import { readMatrix } from '../../../fleet/matrix/readMatrix';
import { RulePreviews } from '../../../fleet/previews/RulePreviews';
import { Caller } from '../../../permissions/Caller';
import { pipelineFilter } from '../../../permissions/visibility';
import { Handlers } from '../handlers';
import { HandlerSources } from '../HandlerSources';

/** Handlers for queries across the pipelines that the caller may read. */
export function fleetHandlers({
  store,
  fleet,
  changes,
  catchUp,
}: HandlerSources): Handlers {
  const { access } = changes;
  const calendar = new FleetCalendar(fleet, access);
  const previews = new RulePreviews(fleet, access);
  const delivery = new Delivery(fleet, access.now);
  const withPipelineId = async <Q extends { pipelineId?: string }>(
    caller: Caller,
    query: Q,
  ): Promise<Q> => ({
    ...query,
    pipelineId:
      query.pipelineId &&
      (await pipelineFilter(store, caller, query.pipelineId)),
  });
  return {
    getMatrix: ({ caller, query }) =>
      readMatrix(fleet, caller, query, access.now()),

    getFleetChoices: ({ caller }) => readChoices(fleet, caller),

    findVersions: ({ caller, query }) =>
      findVersions({ store, fleet }, caller, query),

    findCommits: ({ caller, query }) => findCommits(changes, caller, query),

    async planBulk({ caller, query }) {
      const pipeline = await Promise.all(
        query.pipeline.map(name => pipelineFilter(store, caller, name)),
      );
      const request = { ...query, pipeline };
      return { items: await planBulk({ access, fleet }, caller, request) };
    },

    planCatchUp: ({ query }) => catchUp.plan(query.cursor),

    applyCatchUp: ({ actor, body }) => catchUp.apply(body, actor.ref),

    getCalendar: ({ caller, query }) => calendar.month(caller, query),

    previewFreeze: ({ caller, body }) => previews.freeze(caller, body),

    previewFreezeEnd: ({ caller, params }) =>
      previews.freezeEnd(caller, params.freezeId),

    previewPolicy: ({ caller, body }) => previews.policy(caller, body),

    getDeliveryMetrics: async ({ caller, query }) =>
      delivery.metrics(caller, await withPipelineId(caller, query)),

    listDeployments: async ({ caller, query }) =>
      delivery.list(caller, await withPipelineId(caller, query)),
  };
}

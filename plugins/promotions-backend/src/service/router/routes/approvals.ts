import { withFreightIds } from '../../../engine/queries/resolveFreight';
import { pipelineFilter } from '../../../permissions/visibility';
import { checkInvitations } from '../checkInvitations';
import { DEFAULT_PAGE_SIZE, Handlers } from '../handlers';
import { listInbox } from './inbox';
import { HandlerSources } from '../HandlerSources';

/** Handlers for gate approvals and overrides. */
export function approvalHandlers(sources: HandlerSources): Handlers {
  const { engine, store } = sources;
  return {
    async listInbox({ caller, query, isAllowedAnywhere }) {
      const { limit = DEFAULT_PAGE_SIZE, cursor } = query;
      const pipeline =
        query.pipeline && (await pipelineFilter(store, caller, query.pipeline));
      if (cursor === undefined) {
        await checkInvitations(sources, caller, pipeline);
      }
      return isAllowedAnywhere
        ? listInbox({ engine, store, caller }, { pipeline, limit, cursor })
        : { items: [] };
    },

    async approve({ pipeline, actor, body }) {
      const request = await withFreightIds(store, pipeline.id, body);
      const decision = await engine.approve(pipeline.id, request, actor);
      return (await pipeline.narrowing(decision)).decision(decision);
    },

    async withdrawApproval({ pipeline, actor, query }) {
      const request = await withFreightIds(store, pipeline.id, query);
      const decision = await engine.withdrawApproval(
        pipeline.id,
        request,
        actor,
      );
      return (await pipeline.narrowing(decision)).decision(decision);
    },

    async overrideGates({ pipeline, actor, body }) {
      const request = await withFreightIds(store, pipeline.id, body);
      return engine.overrideGates(pipeline.id, request, actor);
    },

    revokeOverride: ({ pipeline, actor, params }) =>
      engine.revokeOverride(pipeline.id, params.overrideId, actor),
  };
}

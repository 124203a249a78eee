import { withFreightIds } from '../../../engine/queries/resolveFreight';
import { runCanaryAction } from '../../../integrations/canaries/runCanaryAction';
import { DEFAULT_PAGE_SIZE, Handlers } from '../handlers';
import { HandlerSources } from '../HandlerSources';

/** Handlers for a stage's holds, canaries and conditions. */
export function stageHandlers({
  engine,
  store,
  canaries,
}: HandlerSources): Handlers {
  return {
    setHold: ({ pipeline, actor, params: { stage, origin }, body }) =>
      engine.setHold(pipeline.id, { ...body, stage, origin }, actor),

    liftHold: ({
      pipeline,
      actor,
      params: { stage, origin },
      mayOnlyPromote,
    }) =>
      engine.liftHold(pipeline.id, { stage, origin, mayOnlyPromote }, actor),

    runCanaryAction: async ({ pipeline, actor, params: { stage }, body }) =>
      runCanaryAction(canaries, {
        pipelineId: pipeline.id,
        stage,
        request: await withFreightIds(store, pipeline.id, body),
        actor,
      }),

    async reportCondition({ pipeline, actor, params: { stage, type }, body }) {
      const report = await withFreightIds(store, pipeline.id, body);
      return engine.reportCondition(pipeline.id, stage, type, report, actor);
    },

    listConditionTransitions: ({ pipeline, params: { stage, type }, query }) =>
      store.listConditionTransitions(pipeline.id, {
        ...query,
        stage,
        type,
        limit: query.limit ?? DEFAULT_PAGE_SIZE,
      }),
  };
}

import {
  CreatePromotionResponse,
  gateApprovePermission,
  Promotion,
  promotionAbortPermission,
  promotionCreatePermission,
  PromotionRefusedError,
} from '@promotions/backstage-plugin-promotions-common';
import { withOutcomes } from '../../../engine/queries/outcomes';
import { withFreightIds } from '../../../engine/queries/resolveFreight';
import { promotionChanges } from '../../../integrations/comparison/promotionChanges';
import { VisiblePipeline } from '../../../permissions/visibility';
import { fileAccess } from '../fileAccess';
import { Created, Handlers } from '../handlers';
import { historyQuery } from '../historyQuery';
import { HandlerSources } from '../HandlerSources';

export function promotionHandlers({
  engine,
  store,
  changes,
  previewer,
}: HandlerSources): Handlers {
  const respond = async (pipeline: VisiblePipeline, changed: Promotion) => {
    const [promotion] = await withOutcomes(store, pipeline.id, [changed]);
    return (await pipeline.narrowing(promotion)).promotion(promotion);
  };
  return {
    async listPromotions({ pipeline, query }) {
      const page = await store.listPromotions({
        ...(await historyQuery(store, pipeline, query)),
        pipelineId: pipeline.id,
      });
      const items = await withOutcomes(store, pipeline.id, page.items);
      const createdBySteps = await store.readCreatedBySteps(
        items.map(({ id }) => id),
      );
      const narrow = await pipeline.narrowing(items);
      return {
        ...page,
        items: items.map(each => ({
          ...narrow.promotion(each),
          made: createdBySteps.get(each.id),
        })),
      };
    },

    async createPromotion({ pipeline, actor, headers, body }) {
      const request = await withFreightIds(store, pipeline.id, body);
      const key = headers['idempotency-key'];
      // Pin the head of the source branch to a commit now. The branch can move, and
      // an approval must cover exactly the files that are rendered.
      const sourceCommits = request.sourceHead
        ? await previewer.readSourceHeads(pipeline.id, request, actor)
        : undefined;
      return narrowSubmission(
        pipeline,
        engine.createPromotion(
          pipeline.id,
          { ...request, sourceCommits },
          actor,
          key,
        ),
      );
    },

    retryPromotion: ({ pipeline, promotion: { id }, actor, headers, body }) =>
      narrowSubmission(
        pipeline,
        engine.retryPromotion(id, body, actor, headers['idempotency-key']),
      ),

    previewPromotion: ({ pipeline, actor, request }) =>
      previewer.preview(pipeline.id, request, actor),

    async previewRetry({ caller, pipeline, promotion, stage }) {
      const [preview, permitted] = await Promise.all([
        engine.previewRetry(promotion.id, caller.actor),
        caller.mayInStage(
          promotionCreatePermission,
          pipeline.summary,
          pipeline.findStage(stage.name) ?? stage,
        ),
      ]);
      const { decision } = preview;
      const narrow = await pipeline.narrowing(preview);
      return {
        ...preview,
        permitted,
        ...(decision && { decision: narrow.decision(decision) }),
      };
    },

    async getPromotion({ caller, pipeline, promotion, stage }) {
      const { summary } = pipeline;
      const [details, abort] = await Promise.all([
        engine.getPromotion(promotion.id),
        caller.mayInStage(promotionAbortPermission, summary, stage),
      ]);
      const approve =
        details.asks &&
        (await caller.mayInStage(gateApprovePermission, summary, stage));
      const confirm =
        details.request?.state === 'outdated'
          ? await caller.mayInStage(
              promotionCreatePermission,
              summary,
              pipeline.stage(stage.name),
            )
          : undefined;
      const narrow = await pipeline.narrowing(details);
      return {
        ...narrow.details(details),
        permissions: {
          abort,
          confirm,
          ...(approve !== undefined && { approve }),
        },
      };
    },

    async getPromotionChanges({ caller, pipeline, promotion: { id }, stage }) {
      const [{ source, committed }, { all, inbox }] = await Promise.all([
        promotionChanges(changes, id),
        fileAccess(engine, caller, pipeline.summary, stage),
      ]);
      return all || inbox.some(({ promotion }) => promotion?.id === id)
        ? { source, committed }
        : { source };
    },

    abortPromotion: async ({ pipeline, actor, params }) =>
      respond(pipeline, await engine.abortPromotion(params.promotionId, actor)),

    withdrawRequest: async ({ pipeline, actor, promotion: { id } }) =>
      respond(
        pipeline,
        await engine.abortPromotion(id, actor, { onlyPending: true }),
      ),

    confirmRequest: async ({ pipeline, actor, promotion }) =>
      respond(pipeline, await engine.confirmRequest(promotion, actor)),

    declineRequest: async ({ pipeline, actor, promotion, body }) =>
      respond(pipeline, await engine.declineRequest(promotion, body, actor)),
  };
}

/** Removes hidden stages from the response or refusal of a new promotion. */
async function narrowSubmission(
  pipeline: VisiblePipeline,
  submission: Promise<CreatePromotionResponse>,
) {
  try {
    const response = await submission;
    const body = (await pipeline.narrowing(response)).response(response);
    return body.outcome === 'created' ? new Created(body) : body;
  } catch (error) {
    if (error instanceof PromotionRefusedError) {
      throw (await pipeline.narrowing(error.decision)).refusal(error);
    }
    throw error;
  }
}

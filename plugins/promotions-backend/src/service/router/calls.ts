import {
  ApproveRequest,
  CreateFreightRequest,
  CreatePromotionRequest,
  CreatePromotionResponse,
  Decision,
  Freight,
  FreightChanges,
  freightCreatePermission,
  gateApprovePermission,
  gateOverridePermission,
  Page,
  PipelineSummary,
  Preview,
  PreviewRequest,
  promotionCreatePermission,
  PromotionRefusedError,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ChangesAccess,
  freightChanges,
} from '../../integrations/comparison/freightChanges';
import { Engine } from '../../engine/createEngine';
import { Caller } from '../../permissions/Caller';
import { Previewer } from '../../execution/preview/Previewer';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { canonicalRef } from '../../lib/entityRef';
import { RouterStore } from './store';
import { pageOfVisible } from '../../permissions/visibility/paging';
import { VisiblePipeline } from '../../permissions/visibility';

/*
 * Operations shared by the REST API and the actions. Each one authorizes the
 * caller, calls the engine and redacts the result.
 */

export interface CallSources {
  engine: Engine;
  store: RouterStore;
}

const DEFAULT_PAGE_SIZE = 25;

/**
 * Lists the pipelines that the caller may see.
 *
 * @throws InputError
 */
export async function listPipelines(
  { store }: CallSources,
  caller: Caller,
  query: {
    entityRef?: string;
    state?: PipelineSummary['state'];
    limit?: number;
    cursor?: string;
  },
): Promise<Page<PipelineSummary>> {
  const { state, limit = DEFAULT_PAGE_SIZE, cursor } = query;
  const entityRef =
    query.entityRef && canonicalRef(query.entityRef, 'query.entityRef');
  // One entity has few pipelines. Otherwise, restrict the query to readable
  // entities if they are known.
  const entityRefs = entityRef ? undefined : await caller.readableEntities();
  const page = await pageOfVisible({
    limit,
    cursor,
    list: part =>
      store.listPipelines({ ...part, entityRef, entityRefs, state }),
    visible: items => caller.readable(items),
  });
  const items = await Promise.all(
    page.items.map(pipeline => narrowedSummary(store, caller, pipeline)),
  );
  return { ...page, items };
}

async function narrowedSummary(
  store: RouterStore,
  caller: Caller,
  summary: PipelineSummary,
): Promise<PipelineSummary> {
  if (await caller.seesEverything(summary)) {
    return summary;
  }
  const pipeline = await VisiblePipeline.of(store, caller, summary);
  const narrow = await pipeline.narrowing(undefined);
  return narrow.summary(summary);
}

/** @throws NotFoundError */
export async function getDecisions(
  { engine, store }: CallSources,
  caller: Caller,
  pipelineId: string,
  query: { stage?: string; freight?: string },
): Promise<{ at: string; items: Decision[] }> {
  const pipeline = await VisiblePipeline.open(store, caller, pipelineId);
  if (query.stage !== undefined) {
    pipeline.stageFromPath(query.stage);
  }
  const { at, items } = await engine.decisions(
    pipeline.id,
    query,
    caller.actor,
  );
  const visible = items.filter(({ stage }) => pipeline.view.sees(stage));
  const narrow = await pipeline.narrowing(visible);
  const narrowed = await runInSlices(
    mapInSlices(visible, each => narrow.decision(each)),
  );
  return { at, items: narrowed };
}

/** @throws NotFoundError, InputError */
export async function getChanges(
  { changes, store }: Pick<CallSources, 'store'> & { changes: ChangesAccess },
  caller: Caller,
  pipelineId: string,
  query: { stage: string; freight: string },
): Promise<FreightChanges> {
  const pipeline = await VisiblePipeline.open(store, caller, pipelineId);
  pipeline.stageFromPath(query.stage);
  return freightChanges(changes, pipeline.id, query);
}

/** @throws NotAllowedError */
export async function createFreight(
  { engine, store }: CallSources,
  caller: Caller,
  pipelineId: string,
  request: CreateFreightRequest,
): Promise<{ freight: Freight; created: boolean }> {
  const pipeline = await VisiblePipeline.open(store, caller, pipelineId);
  await caller.assertInPipeline(freightCreatePermission, pipeline.summary);
  return engine.createFreight(pipeline.id, request, caller.actor);
}

/** @throws NotAllowedError, PromotionRefusedError */
export async function createPromotion(
  { engine, store }: CallSources,
  caller: Caller,
  pipelineId: string,
  request: CreatePromotionRequest,
  idempotencyKey?: string,
): Promise<CreatePromotionResponse> {
  const pipeline = await VisiblePipeline.open(store, caller, pipelineId);
  const stage = pipeline.stage(request.stage);
  await caller.assertInStage(
    promotionCreatePermission,
    pipeline.summary,
    stage,
  );
  if (request.override) {
    await caller.assertInStage(gateOverridePermission, pipeline.summary, stage);
  }
  try {
    const response = await engine.createPromotion(
      pipeline.id,
      request,
      caller.actor,
      idempotencyKey,
    );
    const narrow = await pipeline.narrowing(response);
    return narrow.response(response);
  } catch (error) {
    if (error instanceof PromotionRefusedError) {
      const narrow = await pipeline.narrowing(error.decision);
      throw narrow.refusal(error);
    }
    throw error;
  }
}

/**
 * Allowed for callers who may promote, and for approvers of freight in their
 * inbox. A preview runs steps and shows repository content that the approver
 * may not otherwise have access to.
 *
 * @throws NotAllowedError
 */
export async function previewPromotion(
  {
    engine,
    previewer,
    store,
  }: CallSources & { previewer: Pick<Previewer, 'preview'> },
  caller: Caller,
  pipelineId: string,
  request: PreviewRequest,
): Promise<Preview> {
  const pipeline = await VisiblePipeline.open(store, caller, pipelineId);
  const { id, summary } = pipeline;
  const stage = pipeline.stage(request.stage);
  const onlyApproves =
    !(await caller.mayInStage(promotionCreatePermission, summary, stage)) &&
    (await caller.mayInStage(gateApprovePermission, summary, stage));
  const inbox = onlyApproves
    ? await engine.inboxOf(id, [stage.name], caller.actor)
    : [];
  const inboxItem = inbox.find(({ freight }) =>
    [freight.id, freight.alias].includes(request.freight),
  );
  if (!inboxItem) {
    await caller.assertInStage(promotionCreatePermission, summary, stage);
  }
  const freight = inboxItem?.freight.id ?? request.freight;
  // An approver can only preview the set that was requested.
  const others = inboxItem
    ? inboxItem.promotion?.freight.filter(item => item !== freight)
    : request.with;
  return previewer.preview(
    id,
    { ...request, freight, with: others },
    caller.actor,
  );
}

/** @throws NotAllowedError */
export async function approve(
  { engine, store }: CallSources,
  caller: Caller,
  pipelineId: string,
  request: ApproveRequest,
): Promise<Decision> {
  const pipeline = await VisiblePipeline.open(store, caller, pipelineId);
  await caller.assertInStage(
    gateApprovePermission,
    pipeline.summary,
    pipeline.stage(request.stage),
  );
  const decision = await engine.approve(pipeline.id, request, caller.actor);
  const narrow = await pipeline.narrowing(decision);
  return narrow.decision(decision);
}

import { NotFoundError } from '@backstage/errors';
import {
  Promotion,
  Stage,
  StageRun,
  StageTask,
} from '@promotions/backstage-plugin-promotions-common';
import { Caller } from '../../permissions/Caller';
import { RouterStore } from './store';
import { VisiblePipeline } from '../../permissions/visibility';

/*
 * Lookups for resources that are addressed by their own ID. A resource in a
 * hidden pipeline or stage is reported as not found.
 */

/**
 * Returns the stage as it was when the promotion was created, because the
 * document may no longer have it.
 *
 * @throws NotFoundError if the promotion does not exist or the caller may not
 * see it
 */
export async function visiblePromotion(
  store: RouterStore,
  caller: Caller,
  promotionId: string,
): Promise<{ pipeline: VisiblePipeline; promotion: Promotion; stage: Stage }> {
  const found = await store.getPromotion(promotionId);
  const pipeline = await visibleIn(store, caller, found?.promotion);
  if (!found || !pipeline) {
    throw new NotFoundError(
      'Promotion not found, or you do not have access to it.',
    );
  }
  return { pipeline, promotion: found.promotion, stage: found.plan.stage };
}

/**
 * Returns the stage from the active document, which a rerun uses. For a removed
 * stage, falls back to the plan of the run's first task, if any.
 *
 * @throws NotFoundError if the run does not exist or the caller may not see it
 */
export async function visibleRun(
  store: RouterStore,
  caller: Caller,
  runId: string,
): Promise<{ pipeline: VisiblePipeline; run: StageRun; stage?: Stage }> {
  const found = await store.getRun(runId);
  const pipeline = await visibleIn(
    store,
    caller,
    found && { pipelineId: found.pipelineId, stage: found.run.stage },
  );
  if (!found || !pipeline) {
    throw new NotFoundError(
      'Stage run not found, or you do not have access to it.',
    );
  }
  const declared = pipeline.stages.find(({ name }) => name === found.run.stage);
  const [task] = declared ? [] : found.tasks;
  const planned = task && (await store.getTask(task.id))?.plan.stage;
  return { pipeline, run: found.run, stage: declared ?? planned };
}

/**
 * @throws NotFoundError if the task does not exist or the caller may not see it
 */
export async function visibleTask(
  store: RouterStore,
  caller: Caller,
  taskId: string,
): Promise<{ pipeline: VisiblePipeline; task: StageTask }> {
  const found = await store.getTask(taskId);
  const pipeline = await visibleIn(
    store,
    caller,
    found && { pipelineId: found.pipelineId, stage: found.task.stage },
  );
  if (!found || !pipeline) {
    throw new NotFoundError('Task not found, or you do not have access to it.');
  }
  return { pipeline, task: found.task };
}

/** Returns the pipeline if the caller may see both it and the stage. */
async function visibleIn(
  store: RouterStore,
  caller: Caller,
  place: { pipelineId: string; stage: string } | undefined,
): Promise<VisiblePipeline | undefined> {
  const summary = place && (await store.getPipeline(place.pipelineId));
  const [readable] = await caller.readable(summary ? [summary] : []);
  const pipeline =
    readable && (await VisiblePipeline.of(store, caller, readable));
  return place && pipeline?.view.sees(place.stage) ? pipeline : undefined;
}

import { NotFoundError } from '@backstage/errors';
import {
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Operation,
  OperationTypes,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Caller } from '../../permissions/Caller';
import { VisiblePipeline } from '../../permissions/visibility';
import { RouterStore } from './store';

/** The parsed inputs of an operation. */
export type Input<O extends Operation> = Omit<OperationTypes<O>, 'result'>;

/** A request whose resource exists and is visible to the caller. */
export type OpenedCall<O extends Operation> = Input<O> &
  Resource<Input<O>['params']> & { caller: Caller };

/** The resource that path parameters identify. */
type Resource<Params> = Params extends { id: string; stage: string }
  ? { pipeline: VisiblePipeline; stage: Stage }
  : Params extends { id: string } | { taskId: string }
    ? { pipeline: VisiblePipeline }
    : Params extends { promotionId: string }
      ? { pipeline: VisiblePipeline; stage: Stage; promotion: Promotion }
      : Params extends { runId: string }
        ? { pipeline: VisiblePipeline; stage: Stage | undefined }
        : unknown;

/**
 * Opens the pipeline, stage, promotion, run or task in the path, if any.
 *
 * @throws NotFoundError if it does not exist or is hidden from the caller
 */
export async function openResource(
  store: RouterStore,
  caller: Caller,
  { id, stage, promotionId, runId, taskId }: Partial<Record<string, string>>,
): Promise<{ pipeline?: VisiblePipeline; stage?: Stage }> {
  if (id !== undefined) {
    const pipeline = await VisiblePipeline.open(store, caller, id);
    return stage === undefined
      ? { pipeline }
      : { pipeline, stage: pipeline.stageFromPath(stage) };
  }
  if (promotionId !== undefined) {
    return openPromotion(store, caller, promotionId);
  }
  if (runId !== undefined) {
    return openRun(store, caller, runId);
  }
  return taskId === undefined ? {} : openTask(store, caller, taskId);
}

/**
 * Returns the stage as it was when the promotion was created, because the
 * document may no longer have it.
 */
async function openPromotion(store: RouterStore, caller: Caller, id: string) {
  const { promotion, plan } =
    (await store.getPromotion(id)) ?? notFound('Promotion');
  const pipeline = await VisiblePipeline.find(
    store,
    caller,
    promotion.pipelineId,
  );
  return pipeline?.view.sees(promotion.stage)
    ? { pipeline, promotion, stage: plan.stage }
    : notFound('Promotion');
}

/**
 * Returns the stage from the active document, which a rerun uses. For a removed
 * stage, falls back to the plan of the run's first task, if any.
 */
async function openRun(store: RouterStore, caller: Caller, id: string) {
  const { pipelineId, run, tasks } =
    (await store.getRun(id)) ?? notFound('Stage run');
  const pipeline = await VisiblePipeline.find(store, caller, pipelineId);
  if (!pipeline?.view.sees(run.stage)) {
    return notFound('Stage run');
  }
  const stage =
    pipeline.findStage(run.stage) ??
    (tasks[0] && (await store.getTask(tasks[0].id))?.plan.stage);
  return { pipeline, stage };
}

async function openTask(store: RouterStore, caller: Caller, id: string) {
  const { pipelineId, task } = (await store.getTask(id)) ?? notFound('Task');
  const pipeline = await VisiblePipeline.find(store, caller, pipelineId);
  return pipeline?.view.sees(task.stage) ? { pipeline } : notFound('Task');
}

function notFound(kind: string): never {
  throw new NotFoundError(
    `${kind} not found, or you do not have access to it.`,
  );
}

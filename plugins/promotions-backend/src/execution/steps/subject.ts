import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import { ActingStep } from '../../engine/commands/stepEffects';
import { inputsOwner } from '../../engine/work/facts';
import { leaseRefOf } from '../../engine/work/leaseRef';
import {
  Freight,
  Promotion,
  StageTask,
} from '@promotions/backstage-plugin-promotions-common';

/**
 * Returns the freight of the promotion or task, without the stage's freight
 * from other origins.
 */
export function subjectFreight(context: {
  freight: Freight[];
  promotion?: Promotion;
  task?: StageTask;
}): Freight[] {
  const { freight, promotion, task } = context;
  const ids = task ? [task.freight] : (promotion?.freight ?? []);
  return ids.flatMap(id => freight.find(item => item.id === id) ?? []);
}

/** Identifies the step as the actor of a pipeline change. */
export function actingStep(
  context: Pick<
    StepContext<unknown>,
    | 'pipeline'
    | 'stage'
    | 'promotion'
    | 'task'
    | 'idempotencyKey'
    | 'startedAt'
    | 'signal'
  >,
  freight: string,
): ActingStep {
  const { pipeline, stage, promotion, idempotencyKey, startedAt, signal } =
    context;
  return {
    pipelineId: pipeline.id,
    stage: stage.name,
    freight,
    promotionId: promotion?.id,
    inputsOf: inputsOwner(context),
    key: idempotencyKey,
    startedAt,
    holder: leaseRefOf(context),
    signal,
  };
}

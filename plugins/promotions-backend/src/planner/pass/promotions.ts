import {
  CurrentFreight,
  Decision,
  Freight,
  Promotion,
  PromotionTrigger,
  Rollback,
  Stage,
  StepDefinition,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  NewPromotion,
  PromotionPlan,
  planDefinition,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { stepRecords } from './stepRecords';

/** Creates a pending promotion from the stage's current definition. */
export function newPromotion(options: {
  id: string;
  pipelineId: string;
  stage: Stage;
  freight: Freight;
  /** Freight of other origins to promote with it. */
  with?: Freight[];
  /** The current freight of all stages. */
  current: CurrentFreight[];
  decision: Decision;
  trigger: PromotionTrigger;
  requestedBy: string;
  reason?: string;
  /** ID of the freight to roll back from. */
  rollbackOf?: string;
  rollback?: Rollback;
  now: Date;
}): NewPromotion {
  const members = [options.freight, ...(options.with ?? [])];
  const promotion: Promotion = {
    id: options.id,
    pipelineId: options.pipelineId,
    stage: options.stage.name,
    freight: members.map(({ id }) => id),
    phase: 'Pending',
    priority: 0,
    reason: options.reason,
    trigger: options.trigger,
    requestedBy: options.requestedBy,
    createdAt: options.now.toISOString(),
    ...(options.stage.environment !== undefined && {
      environment: options.stage.environment,
    }),
    planDigest: planDefinition(options.stage).digest,
    ...(options.rollbackOf !== undefined && { rollbackOf: options.rollbackOf }),
    ...(options.rollback && { rollback: options.rollback }),
    decision: options.decision,
  };
  const { stage, steps } = plannedWork(options.stage);
  const plan: PromotionPlan = {
    stage,
    replaces: replacedFreight(options.current, options.stage.name, members),
  };
  return { promotion, plan, steps };
}

/** Returns the IDs of the stage's freight that `members` replace. */
export function replacedFreight(
  current: readonly CurrentFreight[],
  stage: string,
  members: ReadonlyArray<{ origin: string }>,
): string[] {
  return current
    .filter(c => c.stage === stage && members.some(m => m.origin === c.origin))
    .map(c => c.freight);
}

/** Returns the stage and the step records that a promotion stores. */
export function plannedWork(stage: Stage): {
  stage: Stage;
  steps: StepRecord[];
} {
  const steps = promotionSteps(stage);
  return {
    stage: { ...stage, promotion: { ...stage.promotion, steps } },
    steps: stepRecords(steps),
  };
}

/**
 * Returns the steps of a promotion to the stage. With `forEachTarget`, they are
 * repeated for each target in document order, with `@<target>` appended to
 * their IDs.
 */
export function promotionSteps({
  promotion,
  targets,
}: Pick<Stage, 'promotion' | 'targets'>): StepDefinition[] {
  return promotion.forEachTarget
    ? targets.flatMap(({ name }) =>
        promotion.steps.map(step => ({
          ...step,
          id: `${step.id}@${name}`,
          target: name,
        })),
      )
    : promotion.steps;
}

import {
  Promotion,
  StageTask,
  StepDefinition,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PromotionPlan,
  stepName,
  TaskPlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { runNumber } from '../../planner/steps/measurements';
import {
  PromotionLease,
  TaskLease,
  WorkLease,
  WorkRef,
} from '../../database/Store';

/**
 * A sequence of steps to run: a promotion, or a task of a stage run. Reflects
 * the stored plan, not the current document.
 */
export interface Work {
  ref: WorkRef;
  pipelineId: string;
  /** `stage.promotion.steps` has one definition for each record in `steps`. */
  plan: TaskPlan & Partial<Pick<PromotionPlan, 'reusedFrom' | 'replaces'>>;
  /** Freight IDs. */
  freight: string[];
  /** When the promotion started or the task was created, in ISO 8601. */
  begunAt: string;
  steps: StepRecord[];
  abortRequestedBy?: string;
  /**
   * Set if the work was created before all automation was paused. It may then
   * come from a restored backup, so it must have no side effects.
   */
  predatesPause?: boolean;
  /** For a task, the promotion that brought the freight into the stage. */
  promotion?: Promotion;
  task?: StageTask;
}

export function workOf(lease: WorkLease): Work {
  return lease.kind === 'promotion' ? ofPromotion(lease) : ofTask(lease);
}

export function ofPromotion({
  promotion,
  plan,
  steps,
}: Pick<PromotionLease, 'promotion' | 'plan' | 'steps'>): Work {
  const { id, pipelineId, freight, abortRequestedBy } = promotion;
  const { createdAt, startedAt = createdAt } = promotion;
  return {
    ref: { kind: 'promotion', id },
    pipelineId,
    plan,
    freight,
    begunAt: startedAt,
    steps,
    abortRequestedBy,
    promotion,
  };
}

function ofTask({
  task,
  pipelineId,
  plan,
  promotion,
  steps,
}: Omit<TaskLease, 'kind' | 'fence'>): Work {
  return {
    ref: { kind: 'task', id: task.id },
    pipelineId,
    plan,
    freight: [task.freight],
    begunAt: task.createdAt,
    steps,
    abortRequestedBy: task.abortRequestedBy,
    promotion,
    task,
  };
}

export function definitionOf(
  work: Pick<Work, 'plan'>,
  index: number,
): StepDefinition {
  return work.plan.stage.promotion.steps[index];
}

/** Returns a key that is the same for every attempt of a step in one measurement. */
export function idempotencyKeyOf(
  { ref, task }: Pick<Work, 'ref' | 'task'>,
  { id, reusedFrom }: Pick<StepRecord, 'id' | 'reusedFrom'>,
): string {
  const run = task?.measurements ? `-${runNumber(task.measurements)}` : '';
  return `${reusedFrom ?? ref.id}${run}/${id}`;
}

/**
 * Returns the promotion that a step runs for. A reused step keeps its original
 * one, so that a replay rebuilds the same files and commits.
 */
export function promotionOfStep(
  { plan, promotion, steps }: Pick<Work, 'plan' | 'promotion' | 'steps'>,
  index: number,
): Promotion | undefined {
  const { reusedFrom } = steps[index];
  return plan.reusedFrom?.find(({ id }) => id === reusedFrom) ?? promotion;
}

/** Returns the subject for a message, as in `The promotion was aborted.` */
export function nameOf({ ref }: Pick<Work, 'ref'>): string {
  return `The ${ref.kind}`;
}

/** Formats the reason why a step did not succeed. */
export function stepFailureMessage(step: StepRecord): string {
  const { target, state, message = state } = step;
  return `Step '${stepName(step)}'${target ? ` in ${target}` : ''}: ${message}`;
}

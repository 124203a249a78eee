import { TerminalError } from './errors';
import { StepContext } from './steps';

/**
 * The promotion or task that a step belongs to.
 *
 * @public
 */
export interface StepOwner {
  kind: 'promotion' | 'task';
  id: string;
  /** ID of the promotion, or of the task's promotion if it has one. */
  promotionId?: string;
  /** IDs of the promoted freight, or of the task's freight. */
  freight: string[];
  /** ISO 8601; the same for every attempt. */
  createdAt: string;
}

/**
 * Returns the owner of a step, for runners that support both promotions and
 * tasks.
 *
 * @public
 */
export function stepOwner(
  context: Pick<StepContext<unknown>, 'promotion' | 'task'>,
): StepOwner {
  const { promotion, task } = context;
  if (task) {
    return {
      kind: 'task',
      id: task.id,
      promotionId: task.promotionId,
      freight: [task.freight],
      createdAt: task.createdAt,
    };
  }
  if (promotion) {
    return {
      kind: 'promotion',
      id: promotion.id,
      promotionId: promotion.id,
      freight: promotion.freight,
      createdAt: promotion.createdAt,
    };
  }
  throw new TerminalError('The step does not belong to a promotion or task.');
}

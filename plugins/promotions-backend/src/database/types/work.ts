import {
  LogLine,
  Promotion,
  StageTask,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PromotionFacts,
  PromotionPlan,
  TaskPlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';

/** The worker lost its lease and must stop. */
export class LeaseLostError extends Error {
  override name = 'LeaseLostError';
}

/** A promotion or task, which a worker runs step by step under a lease. */
export interface WorkRef {
  kind: 'promotion' | 'task';
  id: string;
}

/** Anything that can become due: work, a pass over a pipeline, or the coordinator of a train. */
export type WakeRef = (WorkRef | { kind: 'pipeline' | 'train'; id: string }) & {
  /** Runs before other queued work of its kind. */
  isUrgent?: boolean;
};

/**
 * Queues due work in the transaction that made it due, so that it runs as soon
 * as that commits.
 */
export type Enqueue = (tx: Knex.Transaction, due: WakeRef[]) => Promise<void>;

export interface PromotionLease {
  kind: 'promotion';
  promotion: Promotion;
  plan: PromotionPlan;
  steps: StepRecord[];
  /**
   * Fencing token, incremented by every takeover. Writes with an older one
   * fail.
   */
  fence: number;
}

export interface TaskLease {
  kind: 'task';
  task: StageTask;
  pipelineId: string;
  plan: TaskPlan;
  /** The promotion that brought the freight into the stage. */
  promotion?: Promotion;
  steps: StepRecord[];
  /**
   * Fencing token, incremented by every takeover. Writes with an older one
   * fail.
   */
  fence: number;
}

export type WorkLease = PromotionLease | TaskLease;

export type NewLogLine = Omit<LogLine, 'id'>;

/** The current facts, and those from the start of the work. */
export interface WorkFacts extends PromotionFacts {
  pinned?: PromotionFacts;
  /** Whether the stage watches something that an earlier promotion left open, such as a pull request. */
  mayHaveOpenRequests?: boolean;
}

export function leaseLost(
  id: string,
  kind: WorkRef['kind'] = 'promotion',
): LeaseLostError {
  return new LeaseLostError(
    `The lease on ${kind} ${id} was lost: another worker took over, or it has finished.`,
  );
}

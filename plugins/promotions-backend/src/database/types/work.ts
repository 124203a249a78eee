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
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';

/** The worker lost its lease on a promotion; it must not do anything more. */
export class LeaseLostError extends Error {
  override name = 'LeaseLostError';
}

/** What workers run, step by step, under a lease. */
export interface WorkRef {
  kind: 'promotion' | 'task';
  id: string;
}

/** What there is to look at: also a pass over a pipeline. */
export type WakeRef = WorkRef | { kind: 'pipeline'; id: string };

/**
 * Puts into the queue, in the transaction that makes it due, what is to be
 * looked at as soon as that transaction is committed.
 */
export type Enqueue = (tx: Knex.Transaction, due: WakeRef[]) => Promise<void>;

/** A promotion as its worker holds it. */
export interface PromotionLease {
  kind: 'promotion';
  promotion: Promotion;
  plan: PromotionPlan;
  steps: StepRecord[];
  /** Raised by every take-over; writes with an older one fail. */
  fence: number;
}

/** A task as its worker holds it. */
export interface TaskLease {
  kind: 'task';
  task: StageTask;
  pipelineId: string;
  plan: TaskPlan;
  /** The one that brought the freight. */
  promotion?: Promotion;
  steps: StepRecord[];
  /** Raised by every take-over; writes with an older one fail. */
  fence: number;
}

export type WorkLease = PromotionLease | TaskLease;

/** One line that a step wrote. */
export type NewLogLine = Omit<LogLine, 'id'>;

/** The current facts, and those from the start of the work. */
export interface WorkFacts extends PromotionFacts {
  pinned?: PromotionFacts;
}

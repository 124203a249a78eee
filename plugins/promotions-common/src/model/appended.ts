import { Condition } from './condition';
import { ConditionWatch } from './pipeline';
import {
  Promotion,
  PromotionFacts,
  PromotionPlan,
  StepRecord,
} from './promotion';
import { StageTask, TaskPlan } from './stage';
import { TimelineEntry } from './timeline';

/** A promotion to be created, with its plan and steps. */
export interface NewPromotion {
  promotion: Promotion;
  plan: PromotionPlan;
  steps: StepRecord[];
  /** Inputs to use instead of those at its start. */
  facts?: PromotionFacts;
  /** A repeated request with the same key returns this promotion. */
  idempotencyKey?: string;
}

/** A task to be created, with its plan and steps. */
export interface NewTask {
  task: StageTask;
  plan: TaskPlan;
  steps: StepRecord[];
}

/** The result of processing a deployment event. */
export interface SettledEvent {
  sender: string;
  id: string;
  /** Human-readable result. */
  message: string;
}

/** A stay of freight in a stage that ended when other freight replaced it. */
export interface EndedStay {
  stage: string;
  origin: string;
  freight: string;
  since: string;
  leftAt: string;
  promotionId?: string;
  healthChecks?: ConditionWatch[];
}

/** A change of a condition's status. */
export interface NewTransition {
  /** The previous status. Absent for a new condition. */
  from?: string;
  /** The condition after the change. */
  condition: Condition;
}

/**
 * Records added to a snapshot since it was read. They are stored, but decisions
 * never read them.
 */
export interface Appended {
  timeline: Array<Omit<TimelineEntry, 'id'>>;
  stays: EndedStay[];
  transitions: NewTransition[];
  promotions: NewPromotion[];
  tasks: NewTask[];
  events: SettledEvent[];
}

import { SnapshotIndex } from '../lookup/SnapshotIndex';
import {
  FreightWithStatus,
  Requirement,
  Stage,
  PipelineSnapshot,
} from '../../model';

/**
 * Evaluation order, cheapest first. A class is evaluated only once all earlier
 * ones are met, except that users can approve earlier. Availability belongs to
 * `static`.
 */
export const EVALUATION_CLASSES = [
  /** Needs no external state. */
  'static',
  /** Reported state of stages and other pipelines. */
  'state',
  /** Approvals. */
  'people',
  /** Calls to external systems. */
  'checks',
  /** Locks held during a promotion. */
  'locks',
] as const;

export type EvaluationClass = (typeof EVALUATION_CLASSES)[number];

/** Input for evaluating a gate. */
export interface GateContext {
  index: SnapshotIndex;
  /** The stage that the freight would enter. */
  stage: Stage;
  freight: FreightWithStatus;
  /** Epoch milliseconds. */
  now: number;
  /** ID of the gate's requirement. */
  id: string;
  /**
   * When the freight is available to the stage, in epoch milliseconds. Infinity
   * if waiting is not enough.
   */
  availableFrom: number;
  /** Entity ref of the requester, if any. */
  requestedBy: string | undefined;
  /** Whether the stage returns to freight that it has verified. */
  isReturn?: boolean;
}

/** A requirement without the fields that come from the gate itself. */
export type GateResult = Omit<
  Requirement,
  'id' | 'kind' | 'status' | 'policy' | 'override'
> & {
  /** `NotEvaluated` if the gate depends on the freight being available. */
  status: 'Met' | 'Waiting' | 'Unmet' | 'NotEvaluated';
};

/**
 * Evaluates one kind of gate, or a freeze. A result is valid until its `until`,
 * when its status changes, or indefinitely without one. Its message must stay
 * true for that long. A constant result can be a shared frozen object.
 */
export interface GateRule<TSpec> {
  class: EvaluationClass;
  /**
   * Whether the result is independent of the freight and the requester, and so
   * can be cached. Defaults to false.
   */
  sameForAllFreight?(
    spec: TSpec,
    snapshot: Pick<PipelineSnapshot, 'trainMembers'>,
  ): boolean;
  evaluate(gateSpec: TSpec, context: GateContext): GateResult;
  /**
   * A stricter rule, used if a policy adds the gate. Needed if the normal rule depends on the
   * document, such as on its upstream stages, so that an edit could make the gate trivially
   * true.
   */
  mandatory?: GateRule<TSpec>;
  /**
   * Evaluates only the status. Useful if messages are expensive, because
   * searching for `eligibleAt` can evaluate a gate thousands of times. Defaults
   * to `evaluate`.
   */
  probe?(
    spec: TSpec,
    context: GateContext,
  ): Pick<GateResult, 'status' | 'until'>;
}

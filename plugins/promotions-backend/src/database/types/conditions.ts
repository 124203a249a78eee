import {
  Condition,
  ConditionWatch,
} from '@promotions/backstage-plugin-promotions-common';

/** The watches that the steps of a promotion or task registered in a stage. */
export interface StageHealthChecks {
  pipelineId: string;
  /** ID of the stay, so that watches restart when the same freight returns. */
  stay: string;
  stage: string;
  origin: string;
  healthChecks: ConditionWatch[];
}

/** Identifies an external check that any replica can poll. */
export interface ProbeRef {
  pipelineId: string;
  /** Empty if the probe belongs to no stage. */
  stage: string;
  /** Unique within the pipeline. */
  key: string;
  /** Changes when the probe's configuration changes. */
  definition: string;
}

/** A request to lease a probe for `holdMs`, or until it is settled. */
export type ProbeRequest = ProbeRef & { holdMs: number };

/** Either a lease to run the probe now, or the time until it is due. */
export type ProbeClaim =
  | {
      hold: number;
      /** Number of consecutive failures. */
      failures: number;
      /** Changes with the document, entity and stage versions of the pipeline. */
      watchRevision: number;
    }
  | { dueInMs: number };

/** The result of a probe, and the delay until the next one. */
export interface ProbeOutcome extends Pick<ProbeRef, 'pipelineId' | 'key'> {
  hold: number;
  /** Number of consecutive failures. */
  failures: number;
  inMs: number;
}

/** A condition that a probe has just observed. */
export interface Observation {
  pipelineId: string;
  /** From the claim of the probe. If it is outdated, nothing is extended. */
  watchRevision: number;
  condition: Condition;
}

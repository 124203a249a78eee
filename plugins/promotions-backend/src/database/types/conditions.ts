import {
  Condition,
  ConditionWatch,
} from '@promotions/backstage-plugin-promotions-common';

/** What the steps of a promotion or task ask to be watched in a stage. */
export interface StageHealthChecks {
  pipelineId: string;
  /** Id of the stay: freight that comes back has them watched anew. */
  stay: string;
  stage: string;
  origin: string;
  healthChecks: ConditionWatch[];
}

/** Something outside that several replicas know how to look at. */
export interface ProbeRef {
  pipelineId: string;
  /** Empty: it is of none. */
  stage: string;
  /** Unique in the pipeline. */
  key: string;
  /** Changes when it is to be asked differently. */
  definition: string;
}

/** A look that is to be taken, for so long unless it is settled before. */
export type ProbeAsk = ProbeRef & { holdMs: number };

/** Whether it is for who asked to look now, and if not, when it is due. */
export type ProbeClaim =
  | {
      hold: number;
      /** So many have failed in a row. */
      failures: number;
      /** Changes with the document, entity and stage versions of the pipeline. */
      watchRevision: number;
    }
  | { dueInMs: number };

/** What came of a look, and when the next one is due. */
export interface ProbeOutcome extends Pick<ProbeRef, 'pipelineId' | 'key'> {
  hold: number;
  /** In a row. */
  failures: number;
  inMs: number;
}

/** A condition as it was found now. */
export interface Observation {
  pipelineId: string;
  /** From the claim of the probe. If it is outdated, nothing is extended. */
  watchRevision: number;
  condition: Condition;
}

import {
  Condition,
  ConditionTransition,
  ConditionWatch,
  Page,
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

/** What lies outside: conditions, and the looks at it. */
export interface ConditionStore {
  /**
   * Takes looks that are due, or says when they will be: an answer for each, in
   * their order. Of several replicas at once, one gets it. By the clock of the
   * database on PostgreSQL.
   */
  claimProbes(probes: ProbeAsk[], now: Date): Promise<ProbeClaim[]>;
  /** Only for what is not as it was taken: who has taken a look holds it until the next one. */
  settleProbes(outcomes: ProbeOutcome[], now: Date): Promise<void>;
  /**
   * Extends conditions that were found as they are known, without a pass: no
   * decision changes by it. All else is left to one: what has changed, or would
   * have expired soon, and all that is found while something is under way in
   * the pipeline, since that may wait for it.
   *
   * @returns for each whether it was extended
   */
  extendConditions(found: Observation[]): Promise<boolean[]>;
  /** All looks of a stage are due at once, also those that are under way. */
  makeProbesDue(pipelineId: string, stage: string, now: Date): Promise<void>;
  /** Forgets what nobody has looked at for a day. */
  forgetProbes(now: Date): Promise<void>;
  /**
   * What steps have asked to be watched for freight that is current, of
   * pipelines that are not archived; within a pipeline, what entered last comes
   * last.
   */
  listHealthChecks(query: {
    pipelineIds?: string[];
    limit: number;
    cursor?: string;
  }): Promise<Page<StageHealthChecks>>;
  /** Newest first. */
  listConditionTransitions(
    pipelineId: string,
    query: {
      stage: string;
      type: string;
      target?: string;
      limit: number;
      cursor?: string;
    },
  ): Promise<Page<ConditionTransition>>;
}

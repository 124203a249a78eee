import {
  Wait,
  NewTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** A wait, with the fields needed for permission checks. */
export interface WaitInStage extends Wait {
  pipelineId: string;
  entityRef: string;
  /** The stage's labels. Absent if the active document has no such stage. */
  labels?: Record<string, string>;
  since: string;
}

/**
 * Builds the timeline entry for a stage that a rule change affects.
 *
 * @param applies - whether the rule applied to the stage before (`was`) and
 * applies now (`is`); at least one is true
 */
export type DescribeStage = (
  stage: string,
  applies: { was: boolean; is: boolean },
) => NewTimelineEntry;

import { Wait } from '@promotions/backstage-plugin-promotions-common/engine';
import { NewTimelineEntry } from './changes';

/** What waits, with what tells who may see it. */
export interface WaitInStage extends Wait {
  pipelineId: string;
  /** Of the pipeline. */
  entityRef: string;
  /** Of the stage; left out where the document in force has no such stage. */
  labels?: Record<string, string>;
  since: string;
}

/**
 * What is told of a rule to the timelines of the stages that it is meant for,
 * or was before.
 *
 * @param meant - `was`, `is`: whether it was, and is now, meant for the stage;
 * one of them at least
 */
export type TellStage = (
  stage: string,
  meant: { was: boolean; is: boolean },
) => NewTimelineEntry;

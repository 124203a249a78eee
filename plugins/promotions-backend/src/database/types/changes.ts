import {
  Stage,
  StepRecord,
  StoredPlanPart,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Appended,
  PromotionFacts,
} from '@promotions/backstage-plugin-promotions-common/engine';
import type { TableChanges } from '../tables';
import { WorkRef } from './work';
import { ForgeReports } from '../forges/reports';

/** A timeline entry that has no id yet. */
export type NewTimelineEntry = Omit<TimelineEntry, 'id'>;

/**
 * What differs between a pipeline as it was read and as it is to be; see
 * `changesBetween`. All of it, or nothing, is written: one transaction, guarded
 * by the revision that was read, which it raises by one.
 *
 * Beside the revision, the database holds that an alias belongs to one freight
 * of a pipeline (else `ConflictError`), that a lock has one holder, that one
 * promotion runs in a stage, and that an idempotency key belongs to one
 * promotion (else `RevisionConflictError`).
 */
export interface PipelineChanges extends TableChanges {
  /** Kept as it is, beside what changes. */
  appended?: Appended;
  /**
   * Stages in which promotions begin or end. Whatever pipeline waits for that is
   * due at once, as by `wakePipelines`.
   */
  moved?: { entityRef: string; stages: string[] };
  /** With `runs`: where the pipeline ends, for the record of deployments. */
  finalStages?: string[];
  forgeReports?: ForgeReports;
  /** Plans that new approvals and overrides refer to. */
  planParts?: StoredPlanPart[];
  /** The inputs of the promotions and tasks that start. */
  pinnedInputs?: Array<{ work: WorkRef; facts: PromotionFacts }>;
  /** Promotions that start with a newer plan than they were requested with. */
  replanned?: Array<{ id: string; stage: Stage; steps: StepRecord[] }>;
  /**
   * Kinds of steps that wait for something that may have happened now: work of
   * the pipeline that is at such a step is looked at at once.
   */
  stepsWoken?: string[];
  /**
   * The worker that writes. All changes fail with `LeaseLostError` when it does
   * not hold its work any more.
   */
  holder?: { ref: WorkRef; fence: number };
  /**
   * When the pipeline wants to be looked at again; null: not on its own; left
   * out: as before.
   */
  wakeAt?: string | null;
  /** Written with `wakeAt`: see `Waking`. */
  restsUntil?: string | null;
}

/** Somebody else wrote to the pipeline in between: read again and decide again. */
export class RevisionConflictError extends Error {
  override name = 'RevisionConflictError';
}

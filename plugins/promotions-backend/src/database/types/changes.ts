import {
  HeldVersions,
  Stage,
  StepRecord,
  StoredPlanPart,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Appended,
  PromotionFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ForgeDeployment } from '@promotions/backstage-plugin-promotions-node';
import { FindingNotification, Resolution } from '../../planner/pass/incidents';
import { ReleasedVersion } from '../../planner/delivery/releases';
import { Alert } from './outboxMessages';
import type { TableChanges } from '../tables';
import { WorkRef } from './work';
import { TrainFence } from './trains';

/**
 * The difference between a pipeline as it was read and its new state; see
 * `changesBetween`. Written in one transaction, which checks and increments the
 * revision.
 *
 * The database also enforces that aliases are unique within a pipeline
 * (`ConflictError`), and that a lock has one holder, a stage has one running
 * promotion, and an idempotency key belongs to one promotion
 * (`RevisionConflictError`).
 */
export interface PipelineChanges extends TableChanges {
  /** Records that are appended as they are, without a comparison. */
  appended?: Appended;
  /**
   * Stages in which promotions start, finish or are rolled back. Pipelines that
   * wait for them are woken.
   */
  moved?: { entityRef: string; stages: string[] };
  /** The versions whose progress has changed, oldest first. */
  releases?: ChangedRelease[];
  /** The findings that newly need a person. */
  notifications?: FindingNotification[];
  resolutions?: Resolution[];
  /** The outcomes of requests for an approval, an override or a merge. */
  outcomes?: Alert[];
  /**
   * The stages whose failures are notified as findings. In other stages, the
   * timeline entry of a failure triggers the notification. Defaults to all stages.
   */
  stagesWithFindings?: string[];
  forgeReports?: ForgeReports;
  /** Plans that new approvals, overrides and requests refer to. */
  planParts?: StoredPlanPart[];
  /** The inputs of the promotions and tasks that start. */
  pinnedInputs?: Array<{ work: WorkRef; facts: PromotionFacts }>;
  /**
   * Promotions that start or are confirmed, with the freight that they replace
   * now. `work` is set if the plan is newer than the request.
   */
  replanned?: Array<{
    id: string;
    replaces: string[];
    actual?: HeldVersions;
    work?: { stage: Stage; steps: StepRecord[] };
    /** Set for a retry that can no longer reuse steps. */
    restarts?: boolean;
  }>;
  /**
   * Step kinds to wake. Work of this pipeline that is waiting at such a step
   * becomes due immediately.
   */
  stepsWoken?: string[];
  /**
   * The lease of the writing worker. All changes fail with `LeaseLostError` if
   * it has been lost.
   */
  holder?: { ref: WorkRef; fence: number };
  /** All changes fail with `TrainChangedError` if this train has another revision. */
  train?: TrainFence;
  /** IDs of the trains whose coordinator must run. */
  trainsWoken?: string[];
  /**
   * When the pipeline is next due. Null clears the wake-up time; undefined
   * leaves it unchanged.
   */
  wakeAt?: string | null;
  /** Written with `wakeAt`: see `Waking`. */
  restsUntil?: string | null;
}

/** A version of a release, with the facts that its deployment record needs. */
export interface ChangedRelease extends ReleasedVersion {
  origin: string;
  final: boolean;
  /** See `listSubjects`. */
  subjects: string[];
  /** Set if another tool has released it, unless this is its first sighting. */
  external?: { rolledBack?: string };
}

/**
 * The pipeline was modified concurrently. The caller should read it again and
 * re-evaluate.
 */
export class RevisionConflictError extends Error {
  override name = 'RevisionConflictError';
}

/**
 * The details of a forge deployment that are fixed when its promotion starts.
 */
export interface ReportSubject {
  stage: string;
  promotionId: string;
  /**
   * The stage's environment, which determines grants. Not the environment name
   * in the forge.
   */
  stageEnvironment?: string;
  freight: string;
  version: string;
  repository: string;
  deployment: Omit<ForgeDeployment, 'state' | 'description' | 'url'>;
}

/** The reports to forges that a pipeline change requires. */
export interface ForgeReports {
  started: ReportSubject[];
  /** Stages in which a deployment may have changed state. */
  stages: string[];
}

import { Freeze, MandatoryGate } from './administration';
import {
  Approval,
  AskingStep,
  CheckAnswer,
  DependencyState,
  HeldLock,
  Override,
  PeopleDirectory,
  StoredPlanPart,
} from './clearance';
import { Condition } from './condition';
import { FreightWithStatus } from './freight';
import type { Appended } from '../state/appended';
import { Pipeline } from './pipeline';
import { PromotedRevision, Promotion } from './promotion';
import {
  CurrentFreight,
  EarlierStay,
  Hold,
  StageRun,
  StageTask,
  TargetState,
  TaskAuthorization,
} from './stage';
import { PendingEvent } from './event';

/**
 * The policy that decides about automatic promotion of one stage, already
 * matched against the entity and the stage by whoever holds configuration.
 *
 * @public
 */
export interface AutoPromotion {
  enabled: boolean;
  /** Name of the policy that decided; absent when none matched. */
  policy?: string;
}

/**
 * The policy that decides about automatic rollback of one stage.
 *
 * @public
 */
export interface AutoRollback extends AutoPromotion {
  /** Milliseconds that a failure must last. Defaults to 0. */
  gracePeriod?: number;
}

/**
 * Everything about one pipeline that a decision, a board or a pass needs.
 *
 * @public
 */
export interface PipelineSnapshot {
  pipelineId: string;
  entityRef: string;
  /** Guards writes: a pass that read an older revision is made again. */
  revision: number;
  pipeline: Pipeline;
  /** The catalog entity as far as expressions may see it. */
  entity: Record<string, unknown>;
  freight: FreightWithStatus[];
  current: CurrentFreight[];
  /** Of freight that may yet be verified where it has been before. */
  earlierStays?: EarlierStay[];
  runs: StageRun[];
  /** Those of the present round of the runs that are in progress, or of what is current. */
  tasks: StageTask[];
  /** Optional. Defaults to none. */
  taskAuthorizations?: TaskAuthorization[];
  /** Deployment events that were taken in and not looked at yet, in the order in which they came. */
  events: PendingEvent[];
  targets: TargetState[];
  conditions: Condition[];
  holds: Hold[];
  /** It may continue another pipeline, so policies neither promote nor roll back. */
  unconfirmed?: boolean;
  /** It is new or changed and awaits comparison with other pipelines, so policies do not promote. */
  unchecked?: boolean;
  /** All pending and running ones, and the newest of each stage and freight. */
  promotions: Promotion[];
  /**
   * The newest that promotions have left outside, newest first. Left out where
   * nothing is reported that it could explain.
   */
  left?: PromotedRevision[];
  /**
   * Whole hash of a commit that was reported, to those of the commits asked
   * about that its history holds; see `Pass.questions`.
   */
  histories?: Record<string, string[]>;
  /** Stage name to the policy that holds for it. */
  autoPromotion: Record<string, AutoPromotion>;
  autoRollback: Record<string, AutoRollback>;
  /** Stage name to the gates that policies add to those of the document. */
  mandatoryGates: Record<string, MandatoryGate[]>;
  /** Stage name to the freezes that are meant for it. */
  freezes: Record<string, Freeze[]>;
  /** Environment name to the patterns of the senders and targets that it owns. */
  environmentReporters?: Record<
    string,
    { senders: string[]; targets: string[] }
  >;
  /** Each person's latest decision about each gate. */
  approvals: Approval[];
  /** Steps under way that ask people; left out: there are none. */
  asking?: AskingStep[];
  /** All that were not revoked; they may have expired. */
  overrides: Override[];
  /** The plans that the approvals and overrides were given for. */
  planParts?: StoredPlanPart[];
  /** Who holds the locks that gates of this pipeline ask for. */
  locks: HeldLock[];
  /** What external systems have answered. */
  checks: CheckAnswer[];
  /** What dependency gates of this pipeline look at. */
  dependencies: DependencyState[];
  people: PeopleDirectory;
  /** Ids of the set of freight that is being decided about. Never stored. */
  together?: string[];
  /** What has happened since it was read, for whoever stores it. */
  appended?: Appended;
}

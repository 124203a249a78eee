import { AccessProblem } from './accessProblem';
import { Freeze, MandatoryGate, Policy } from './administration';
import { Appended } from './appended';
import { ChangeReading } from './change';
import {
  Approval,
  ApprovalStep,
  CheckAnswer,
  DependencyState,
  HeldLock,
  Override,
  PeopleDirectory,
  StoredPlanPart,
  Wait,
} from './clearance';
import { Condition } from './condition';
import { CommitReading, StoredDesiredState } from './desiredState';
import { ClusterPart } from './environment';
import { Incident } from './finding';
import { FreightWithStatus } from './freight';
import { OriginNote } from './originNote';
import { Pipeline, Stage } from './pipeline';
import {
  PromotedRevision,
  Promotion,
  PromotionFacts,
  StepRecord,
} from './promotion';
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
import { TrainMembership } from './train';

/** The automatic promotion setting of one stage, resolved from the policies. */
export interface AutoPromotion {
  enabled: boolean;
  /** Name of the deciding policy. Absent if none matched. */
  policy?: string;
  /** The policy's limit on the size of a version change. */
  maxAutoChange?: 'patch' | 'minor';
  /** Whether policies may overwrite changes made outside Promotions. */
  overwriteOutsideChanges?: boolean;
  /** Whether the policy promotes from a stage that is scaled to zero. */
  allowIdleUpstream?: boolean;
  /** Whether the policy promotes from a stage whose workloads nothing watches. */
  allowUnwatchedUpstream?: boolean;
}

/** The automatic rollback setting of one stage, resolved from the policies. */
export interface AutoRollback extends Pick<
  AutoPromotion,
  'enabled' | 'policy'
> {
  /** Milliseconds that a failure must last. Defaults to 0. */
  gracePeriod?: number;
  /** The kinds of failure that start a rollback. For the default, see `listRollbackTriggers`. */
  triggers?: Policy['rollbackOn'];
}

/** All the state of one pipeline that a decision, board or pass needs. */
export interface PipelineSnapshot {
  pipelineId: string;
  /** When the catalog stopped declaring the pipeline. */
  archivedAt?: string;
  entityRef: string;
  /** For optimistic locking: a pass that read an older revision is retried. */
  revision: number;
  pipeline: Pipeline;
  /** The fields of the catalog entity that expressions can read. */
  entity: Record<string, unknown>;
  freight: FreightWithStatus[];
  /**
   * Set if old freight and its records are omitted. Only the backend reads such
   * partial snapshots.
   */
  gaps?: {
    /** Number of the newest freight of each origin that it has. */
    recent: number;
    /**
     * For each origin that has more, where the omitted freight begins. `name` is
     * the origin's name in the document, and `order` is a `freightOrder`.
     */
    newestOmitted: Array<{ name: string; origin: string; order: string }>;
    /**
     * How much release history the snapshot includes, by stage and origin: all verified freight
     * that the stage ran after `since` or, without `since`, all that it has verified.
     */
    releases: Array<{ stage: string; origin: string; since?: string }>;
    /** IDs and aliases that were looked up, and do not exist. */
    unknown: string[];
    /** The reported revisions for which the snapshot includes all matching freight. */
    revisions: string[];
  };
  current: CurrentFreight[];
  /** Earlier stays of freight that can still be verified in the same stage. */
  earlierStays: EarlierStay[];
  runs: StageRun[];
  /**
   * Tasks of the current round of each run that is in progress or is for
   * current freight.
   */
  tasks: StageTask[];
  /**
   * The running steps of open promotions and tasks, and the last finished step
   * of those that are between two steps.
   */
  activeSteps: Array<StepRecord & Pick<ApprovalStep, 'work'>>;
  /**
   * The defaults of the stages' settings of the same names. Without them, no
   * release is reported as stalled or unhealthy.
   */
  releaseDefaults?: Required<
    Pick<Stage, 'progressDeadline' | 'healthGracePeriod'>
  >;
  taskAuthorizations: TaskAuthorization[];
  /** Unprocessed deployment events, in order of arrival. */
  events: PendingEvent[];
  /**
   * Accepted reports of failures whose version is not known yet. A deferred one
   * waits for git.
   */
  unresolvedFailures: Array<
    Pick<PendingEvent, 'stage' | 'target' | 'at'> & { isDeferred: boolean }
  >;
  targets: TargetState[];
  conditions: Condition[];
  holds: Hold[];
  /** The stages that are in an open train. Optional. Defaults to none. */
  trainMembers?: TrainMembership[];
  /** Each stage's desired state in git. */
  desiredStates: StoredDesiredState[];
  /** The findings that were notified. Without it, a pass notifies none. */
  incidents?: Incident[];
  /** For failing stages. Optional. Defaults to none. */
  changeReadings?: ChangeReading[];
  /** The waits of the last pass. */
  waits: Wait[];
  /** When the backend started. Optional. Defaults to long ago. */
  upSince?: string;
  /** Entity refs of those who can override. */
  overrideContacts: string[];
  /** Why origins discover no freight. */
  originNotes: OriginNote[];
  /**
   * Set if the pipeline resembles another one, so that it may be the same pipeline after a
   * move. Until a user confirms it, policies neither promote nor roll back.
   */
  unconfirmed?: boolean;
  /**
   * Set until a new or changed pipeline has been compared with the others.
   * Policies then do not promote.
   */
  unchecked?: boolean;
  /**
   * When the backend started, if its configuration pauses all automation.
   * Policies then neither promote nor roll back, and earlier work is aborted.
   */
  pausedSince?: string;
  /**
   * All pending and running promotions, and the newest for each stage and
   * freight.
   */
  promotions: Promotion[];
  /** The request that is being decided, if it has `sourceHead`. */
  headRequest?: Pick<Promotion, 'stage' | 'freight' | 'sourceCommits'>;
  /**
   * The latest revisions that promotions published, newest first. Omitted if no
   * report needs them.
   */
  left?: PromotedRevision[];
  /** The results of `Pass.questions`, by `lookupKey`. */
  readings?: Record<string, CommitReading>;
  /**
   * For each reported full commit hash, the queried commits that are in its
   * history. Used for a question that has no reading.
   */
  histories?: Record<string, string[]>;
  /** By stage name. */
  autoPromotion: Record<string, AutoPromotion>;
  autoRollback: Record<string, AutoRollback>;
  /** Gates that policies add, by stage name. */
  mandatoryGates: Record<string, MandatoryGate[]>;
  /** Applicable freezes, by stage name. */
  freezes: Record<string, Freeze[]>;
  /**
   * Patterns of the senders, targets and cluster objects that each environment
   * owns, by name. `files` are those that it owns among the files that external
   * stages read.
   */
  environmentReporters?: Record<
    string,
    {
      senders: string[];
      targets: string[];
      clusters?: ClusterPart[];
      files?: Array<{ repository: string; branch: string; path: string }>;
    }
  >;
  /** Names of the registered steps that are `passive`. */
  passiveSteps: string[];
  /** Names of the stages whose steps may create artifacts. Set only if any is missing. */
  buildingStages?: string[];
  /**
   * By stage name, why a promotion's steps would fail. A problem that does not
   * block is a warning. With `isUnchecked`, the steps succeed, but prove nothing
   * about the workloads.
   */
  setupProblems: Record<
    string,
    Array<{ message: string; blocks: boolean; isUnchecked?: boolean }>
  >;
  /** By stage name, what an administrator must fix before a promotion. */
  accessProblems?: Record<string, AccessProblem[]>;
  /** Each approver's latest decision at each gate. */
  approvals: Approval[];
  /** Running steps that request approval. */
  asking: ApprovalStep[];
  /** All unrevoked overrides, including expired ones. */
  overrides: Override[];
  /** The plans that approvals, overrides and pending promotions are bound to. */
  planParts?: StoredPlanPart[];
  /**
   * The releases that automatic rollbacks return to. Read only for a pass that
   * rolls back in an environment.
   */
  releases?: Array<{
    promotion: Promotion;
    /** The copy that the promotion stores. */
    stage: Stage;
    /** The inputs of its steps, if they were stored. */
    facts?: PromotionFacts;
  }>;
  /** The held locks among those that this pipeline's gates use. */
  locks: HeldLock[];
  /** Results of `check` gates. */
  checks: CheckAnswer[];
  /** State of the stages that this pipeline's dependency gates refer to. */
  dependencies: DependencyState[];
  people: PeopleDirectory;
  /** Ids of the set of freight that is being evaluated. Never stored. */
  together?: string[];
  /** Records added since the snapshot was read, to be stored with it. */
  appended?: Appended;
}

/** A successful promotion, with the plan that it ran. */
export type EarlierRelease = NonNullable<PipelineSnapshot['releases']>[number];

/** Describes the freight that a partial snapshot omits. */
export type SnapshotGaps = NonNullable<PipelineSnapshot['gaps']>;

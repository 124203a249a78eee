import { StageRecords } from '../execution/releases';
import {
  ChangeReading,
  Decision,
  Hold,
  Incident,
  NoWayBack,
  OriginNote,
  Promotion,
  StageRun,
  StageTask,
  StepRecord,
  TaskPhase,
} from '../model';
import { StageLink } from '../model/link';
import { ApplyingRejection } from '../rules/availability/rejections';
import { PolicyWait } from '../rules/candidate/policyWait';
import { MissingEvidence } from '../rules/evidence/assessEvidence';
import { ExcludedTags } from '../rules/excludedTags';
import { Objection } from '../rules/objections';
import { BlockedApproval } from './approvalFacts';

/** Everything that the findings of a stage follow from. */
export interface StageFacts extends StageRecords {
  isFinal?: boolean;
  finalStages?: string[];
  controlFlow: boolean;
  external?: boolean;
  /** Whether its versions arrive without promotions: it is external, or only has targets. */
  isDeployedElsewhere?: boolean;
  /** Whether no step follows the change in git, so that a repeated promotion starts no deployment. */
  endsInGit?: boolean;
  /** IDs of the freight whose last run in the stage has failed. */
  failedFreight?: string[];
  /** The types of the health conditions, including those not yet reported. */
  healthy: string[];
  /** A failed run lists what can be rerun. */
  runs: Array<StageRun & { rerunnable?: TaskPhase[] }>;
  tasks: StageTask[];
  promotion?: Promotion;
  /** Whether a rollback would replace that promotion, and not queue behind it. */
  yieldsToRollback?: boolean;
  /** Whether aborting that promotion would terminate a hook, such as a migration. */
  isHookRunning?: boolean;
  waitingSteps: Array<
    Pick<StepRecord, 'waitingFor' | 'message'> & { uses?: string }
  >;
  /** The message of a step of the promotion that is neither done nor in an expected wait. */
  activity?: string;
  /** The steps that wait for the forge to merge or to respond, rather than for a person. */
  forgeWaits?: Array<Pick<StepRecord, 'target' | 'message'>>;
  /** The pending promotions, live ones first. */
  queue: Promotion[];
  /** The last promotion that started or failed. */
  lastAttempt?: Promotion;
  /** The last promotion that ended after it may have changed the stage. */
  lastInterrupted?: Promotion;
  lastSuccess?: Promotion;
  /** What has arisen against the versions of recent promotions since their request. */
  objections?: Array<{ promotion: Promotion; objection: Objection }>;
  /**
   * Rejections of the versions that the stage runs. Only for a final stage, because a newer
   * version soon replaces a rejected one in earlier stages.
   */
  rejections?: Array<ApplyingRejection & { freight: string }>;
  /** IDs of the freight that waits for its approvers. */
  awaitingApproval: string[];
  blockedApprovals?: BlockedApproval[];
  holds: Hold[];
  /** The last period in which the stage was down. */
  lastDowntime?: Incident;
  originNotes: OriginNote[];
  excludedTags?: ExcludedTags[];
  changeReading?: ChangeReading;
  automationPaused?: boolean;
  pausedSince?: string;
  /** Whether a policy promotes to the stage, unless automation is paused. */
  isAutomatic?: boolean;
  /** Whether its policy overwrites changes made outside Promotions. */
  overwritesChanges?: boolean;
  policyWait?: PolicyWait;
  /** Why nothing shows that all of the stage runs its current freight. */
  missingEvidence?: MissingEvidence;
  /** Describes the artifacts, such as a config commit, that the last rollback could not restore. */
  unrestored?: string;
  /** Whether it only changes git, and learns nothing of the deployment. */
  isOnlyGit?: boolean;
  /** In milliseconds. */
  progressDeadline?: number;
  overrideContacts?: string[];

  // These take decisions or expressions, so callers add them only where they are shown.
  links?: StageLink[];
  rollback?: Decision;
  /** When a policy rolls back, unless the failure ends first. */
  rollbackDueAt?: string;
  noWayBack?: NoWayBack;
  dryRun?: DryRun;
  permissions?: { promote: boolean; abort?: boolean; override?: boolean };
  promoteContacts?: string[];
  suggestion?: Decision;
  /**
   * Whether the last few versions were replaced upstream before they were verified or soaked
   * there, so that none could enter this stage.
   */
  isStarved?: boolean;
  autoPromotion?: {
    enabled: boolean;
    reason?: string;
    message: string;
  };
}

/** The engine's rules for a request in one stage. They change nothing. */
export interface DryRun {
  decide(freight: string[]): Decision | undefined;
  whyNotRetryable(promotionId: string): string | undefined;
  /** Whether a user's request would wait for the running promotion. */
  wouldQueue(freight: string[], isRollback: boolean): boolean;
  findCanaryBlocker(freight: string[]): string | undefined;
  /** Finds the expression that caused an error, if it still fails for the freight. */
  findFailingExpression(freight: string[], error: string): string | undefined;
}

/** @param ended - finished promotions, the last to end first */
export function lastOfEachKind(ended: Promotion[]) {
  return {
    lastAttempt: ended.find(it => it.startedAt || it.phase !== 'Aborted'),
    lastInterrupted: ended.find(it => it.desiredState),
    lastSuccess: ended.find(it => it.phase === 'Succeeded'),
  };
}

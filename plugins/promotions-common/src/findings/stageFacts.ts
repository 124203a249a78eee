import {
  canRerun,
  healthConditions,
  healthGracePeriod,
  healthTypes,
  isRunOf,
  TASK_PHASES,
} from '../execution/lifecycle';
import { comparePending } from '../execution/steps/queueOrder';
import { own } from '../lib/own';
import { compareInstants, compareText } from '../lib/time/instant';
import {
  Condition,
  CurrentFreight,
  Decision,
  DesiredState,
  Freight,
  Hold,
  isControlFlow,
  isLiveRequest,
  NoWayBack,
  OriginNote,
  PipelineSnapshot,
  Promotion,
  Stage,
  StageRun,
  StageTask,
  StepRecord,
  TargetState,
  TaskPhase,
} from '../model';
import { desiredStateViews, VersionRecords } from '../rules/desired';
import {
  Objection,
  ObjectionRecords,
  objectionsSince,
} from '../rules/objections';
import { overwrittenFreight } from '../versions';
import { approvalFacts, BlockedApproval, DatedWait } from './approvalFacts';

/** Everything that the findings of a stage follow from. */
export interface StageFacts {
  name: string;
  controlFlow: boolean;
  requests: Stage['freight'];
  /** Known freight, for its names. */
  freight: readonly Freight[];
  current: CurrentFreight[];
  overwritten: string[];
  desired: DesiredState[];
  targets: Array<Stage['targets'][number] & { state?: TargetState }>;
  conditions: Condition[];
  /** The types of the health conditions, including those not yet reported. */
  healthy: string[];
  health: Condition[];
  /** The runs of the current freight, newest first. A failed one lists what can be rerun. */
  runs: Array<StageRun & { rerunnable?: TaskPhase[] }>;
  tasks: StageTask[];
  promotion?: Promotion;
  waitingSteps: Array<
    Pick<StepRecord, 'waitingFor' | 'message'> & { uses?: string }
  >;
  /** The pending promotions, live ones first. */
  queue: Promotion[];
  /** The last promotion that started or failed. */
  lastAttempt?: Promotion;
  /** The last promotion that ended after it may have changed the stage. */
  lastInterrupted?: Promotion;
  lastSuccess?: Promotion;
  /** The last promotions that changed the stage after an objection had arisen. */
  notStopped?: Array<{ promotion: Promotion; objection: Objection }>;
  /** Objections that would have stopped promotions whose pull requests may outlive them. */
  lateObjections?: Array<{ promotionId: string; objection: Objection }>;
  /** IDs of the freight that waits for its approvers. */
  awaitingApproval: string[];
  blockedApprovals?: BlockedApproval[];
  holds: Hold[];
  originNotes: OriginNote[];
  automationPaused?: boolean;
  /** Whether its policy overwrites changes made outside Promotions. */
  overwritesChanges?: boolean;
  /** In milliseconds. */
  gracePeriod?: number;
  progressDeadline?: number;
  overrideContacts?: string[];

  // These take decisions, so callers add them only where they are shown.
  rollback?: Decision;
  noWayBack?: NoWayBack;
  permissions?: { promote: boolean };
  suggestion?: Decision;
  autoPromotion?: {
    enabled: boolean;
    reason?: string;
    message: string;
    manualReason?: string;
  };
}

/** The stored records that facts are collected from. */
export type FactSource = VersionRecords &
  ObjectionRecords &
  Pick<PipelineSnapshot, 'conditions' | 'holds'> &
  Partial<
    Pick<
      PipelineSnapshot,
      | 'tasks'
      | 'approvals'
      | 'activeSteps'
      | 'originNotes'
      | 'autoPromotion'
      | 'autoRollback'
      | 'releaseDefaults'
      | 'pausedSince'
      | 'overrideContacts'
    >
  > & { waits: readonly DatedWait[] };

/** Collects the facts of a stage, for the board, the fleet and the pass. */
export function stageFacts(source: FactSource, stage: Stage): StageFacts {
  const { name } = stage;
  const { pipeline } = source;
  const inStage = <T extends { stage: string }>(items: readonly T[]) =>
    items.filter(item => item.stage === name);
  const current = inStage(source.current);
  const states = inStage(source.targets);
  const tasks = inStage(source.tasks ?? []);
  const promotions = inStage(source.promotions);
  const promotion = promotions.find(({ phase }) => phase === 'Running');
  const ended = promotions.filter(it => it.finishedAt).sort(lastToEndFirst);
  const last = lastOfEachKind(ended);
  return {
    name,
    controlFlow: isControlFlow(stage),
    requests: stage.freight,
    freight: source.freight,
    current,
    overwritten: overwrittenFreight(stage, current, id =>
      source.freight.find(item => item.id === id),
    ),
    desired: desiredStateViews(source, stage),
    targets: stage.targets.map(target => ({
      ...target,
      state: states.find(state => state.target === target.name),
    })),
    conditions: inStage(source.conditions),
    healthy: healthTypes(
      stage,
      current.flatMap(({ healthChecks = [] }) => healthChecks),
    ),
    health: healthConditions(source, stage),
    runs: source.runs
      .filter(run => current.some(entry => isRunOf(run, entry)))
      .sort(
        (a, b) =>
          compareInstants(b.startedAt, a.startedAt) || compareText(b.id, a.id),
      )
      .map(run => ({
        ...run,
        rerunnable: TASK_PHASES.filter(
          phase =>
            run.state === 'Failed' &&
            canRerun({ snapshot: { pipeline, current, tasks }, run, phase })
              .possible,
        ),
      })),
    tasks,
    promotion,
    waitingSteps: (source.activeSteps ?? [])
      .filter(({ work, waitingFor }) => work.id === promotion?.id && waitingFor)
      .map(({ waitingFor, message, uses }) => ({ waitingFor, message, uses })),
    queue: promotions
      .filter(({ phase }) => phase === 'Pending')
      .sort(comparePending)
      .sort((a, b) => Number(isLiveRequest(b)) - Number(isLiveRequest(a))),
    ...last,
    notStopped: [last.lastSuccess, last.lastInterrupted].flatMap(it =>
      it ? notStopped(source, it) : [],
    ),
    lateObjections: inStage(source.conditions).some(isOpenPullRequest)
      ? ended.flatMap(it =>
          objectionsSince(source as FactSource & PipelineSnapshot, it).map(
            objection => ({ promotionId: it.id, objection }),
          ),
        )
      : undefined,
    ...approvalFacts(inStage(source.waits), inStage(source.approvals ?? [])),
    holds: inStage(source.holds),
    originNotes: source.originNotes ?? [],
    automationPaused: source.pausedSince !== undefined,
    overwritesChanges: own(source.autoPromotion ?? {}, name)
      ?.overwriteOutsideChanges,
    gracePeriod: healthGracePeriod(source, stage),
    progressDeadline:
      stage.progressDeadline ?? source.releaseDefaults?.progressDeadline,
    overrideContacts: source.overrideContacts,
  };
}

export function isOpenPullRequest({ type, status }: Condition): boolean {
  return type === 'PullRequestOpen' && status === 'True';
}

/** A rollback in the stage itself has its own findings. */
function notStopped(source: FactSource, promotion: Promotion) {
  const { stage, finishedAt = '' } = promotion;
  const objection = objectionsSince(
    source as FactSource & PipelineSnapshot,
    promotion,
  ).find(it => it.stage !== stage && compareInstants(it.at!, finishedAt) < 0);
  return objection ? { promotion, objection } : [];
}

/** @param ended - finished promotions, the last to end first */
export function lastOfEachKind(ended: Promotion[]) {
  return {
    lastAttempt: ended.find(it => it.startedAt || it.phase !== 'Aborted'),
    lastInterrupted: ended.find(it => it.desiredState),
    lastSuccess: ended.find(it => it.phase === 'Succeeded'),
  };
}

function lastToEndFirst(a: Promotion, b: Promotion): number {
  return (
    compareText(b.finishedAt ?? '', a.finishedAt ?? '') ||
    compareText(b.id, a.id)
  );
}

import { GIT_STEP } from '../document/gitSteps';
import { canRerun, healthTypes, TASK_PHASES } from '../execution/lifecycle';
import {
  hasFailedByItself,
  readStageRecords,
  StageRecords,
} from '../execution/releases';
import { stepCause } from '../execution/steps/cause';
import { STEPS_THAT_WAIT_FOR_MERGE } from '../execution/steps/phase';
import { isOpenPullRequest } from '../execution/steps/pullRequests';
import { comparePending } from '../execution/steps/queueOrder';
import {
  CONTROLLER_STEPS,
  findSuperseders,
} from '../execution/steps/superseding';
import { own } from '../lib/own';
import { compareInstants, compareText } from '../lib/time/instant';
import {
  ChangeReading,
  CurrentFreight,
  Decision,
  DOWNTIME,
  FreightWithStatus,
  Hold,
  Incident,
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
  TaskPhase,
} from '../model';
import { StageLink } from '../model/link';
import { ApplyingRejection } from '../rules/availability/rejections';
import { findPolicyWait, PolicyWait } from '../rules/candidate/policyWait';
import {
  assessEvidence,
  MissingEvidence,
} from '../rules/evidence/assessEvidence';
import { snapshotIndex } from '../rules/lookup/SnapshotIndex';
import { ExcludedTags, findExcludedTags } from '../rules/excludedTags';
import { finalStages } from '../rules/finalStages';
import {
  describeObjection,
  Objection,
  objectionsInStatus,
  objectionsSince,
  stops,
} from '../rules/objections';
import { describeUnrestored } from '../rules/decision/unrestoredArtifacts';
import { rolledBackBy } from '../rules/rollbackMarks';
import { currentSets } from '../versions/sets';
import { approvalFacts, BlockedApproval } from './approvalFacts';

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
  /** The rejections of what a final stage runs. Earlier stages soon move on. */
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
  /** Whether its last versions left upstream before they could come here. */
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

/** Collects the facts of a stage, for the board, the fleet and the pass. */
export function stageFacts(source: PipelineSnapshot, stage: Stage): StageFacts {
  const { name } = stage;
  const { pipeline } = source;

  const inStage = <T extends { stage: string }>(items: readonly T[]) =>
    items.filter(item => item.stage === name);
  const records = readStageRecords(source, stage);
  const { current, promotions } = records;
  const tasks = inStage(source.tasks);
  const promotion = promotions.find(({ phase }) => phase === 'Running');
  const steps = source.activeSteps.filter(
    ({ work }) => work.id === promotion?.id,
  );
  const busy = steps.filter(
    it => it.state === 'Running' && it.message && !it.waitingFor,
  );
  const ended = promotions.filter(it => it.finishedAt).sort(lastToEndFirst);
  const last = lastOfEachKind(ended);
  // A pull request can outlive its promotion.
  const recent = records.conditions.some(isOpenPullRequest)
    ? ended
    : [last.lastSuccess, last.lastInterrupted];
  const final = finalStages(pipeline);
  const isFinal = final.includes(name);
  return {
    ...records,
    isFinal,
    finalStages: final,
    controlFlow: isControlFlow(stage),
    external: stage.external && true,
    isDeployedElsewhere:
      stage.external !== undefined ||
      (stage.promotion.steps.length === 0 &&
        stage.targets.length > 0 &&
        current.length > 0 &&
        current.every(it => !it.promotionId)),
    endsInGit: Object.values(GIT_STEP).includes(
      stage.promotion.steps.at(-1)?.uses ?? '',
    ),
    failedFreight: inStage(source.runs)
      .filter(
        run =>
          (hasFailedByItself(run) || run.recovery?.failure) &&
          snapshotIndex(source).newestRun(name, run.freight) === run,
      )
      .map(run => run.freight),
    healthy: healthTypes(
      stage,
      current.flatMap(({ healthChecks = [] }) => healthChecks),
    ),
    runs: records.runs.map(run => ({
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
    yieldsToRollback:
      promotion && findSuperseders(source, promotion).length > 0,
    isHookRunning: steps.some(({ output }) => output?.isHookRunning),
    activity: busy[0] && stepCause(busy[0]),
    forgeWaits: busy
      .filter(({ uses }) => STEPS_THAT_WAIT_FOR_MERGE.includes(uses))
      .map(({ target, message }) => ({ target, message })),
    waitingSteps: steps
      .filter(({ waitingFor }) => waitingFor)
      .map(({ waitingFor, message, uses }) => ({ waitingFor, message, uses })),
    queue: promotions
      .filter(({ phase }) => phase === 'Pending')
      .sort(comparePending)
      .sort((a, b) => Number(isLiveRequest(b)) - Number(isLiveRequest(a))),
    ...last,
    objections: [promotion, ...recent].flatMap(it =>
      it
        ? objectionsSince(source, it).map(objection => ({
            promotion: it,
            objection,
          }))
        : [],
    ),
    rejections: isFinal ? rejectionsIn(source, stage, current) : undefined,
    ...approvalFacts(inStage(source.waits), inStage(source.approvals)),
    holds: inStage(source.holds),
    lastDowntime: source.incidents?.find(
      it => it.stage === name && it.key === DOWNTIME,
    ),
    originNotes: source.originNotes,
    excludedTags: findExcludedTags(source),
    changeReading: source.changeReadings?.find(it => it.stage === name),
    automationPaused: source.pausedSince !== undefined,
    pausedSince: source.pausedSince,
    isAutomatic: own(source.autoPromotion, name)?.enabled,
    overwritesChanges: own(source.autoPromotion, name)?.overwriteOutsideChanges,
    policyWait: findPolicyWait(source, stage),
    missingEvidence: findCurrentGap(source, stage),
    unrestored: findUnrestored(source, current, last.lastSuccess),
    isOnlyGit:
      stage.targets.length === 0 &&
      !stage.promotion.steps.some(({ uses }) =>
        CONTROLLER_STEPS.includes(uses),
      ),
    progressDeadline:
      stage.progressDeadline ?? source.releaseDefaults?.progressDeadline,
    overrideContacts: source.overrideContacts,
  };
}

/** A verification keeps its evidence, unless a source now reports why it proves nothing. */
function findCurrentGap(
  snapshot: PipelineSnapshot,
  stage: Stage,
): MissingEvidence | undefined {
  const index = snapshotIndex(snapshot);
  const isUnproven = (id: string) =>
    own(index.freight(id)?.status.verifiedIn ?? {}, stage.name)?.unproven;
  return currentSets(snapshot.current, stage)
    .map(set => set.map(it => it.freight))
    .flatMap(ids => {
      const evidence = assessEvidence(snapshot, stage, ids);
      return 'gap' in evidence && (evidence.isReported || ids.some(isUnproven))
        ? evidence
        : [];
    })
    .at(0);
}

function findUnrestored(
  snapshot: PipelineSnapshot,
  current: CurrentFreight[],
  last: Promotion | undefined,
): string | undefined {
  const resolve = (ids: string[]) =>
    ids.flatMap(id => snapshotIndex(snapshot).freight(id) ?? []);
  const restored = current
    .filter(it => it.promotionId === last?.id)
    .map(it => it.freight);
  return resolve(last ? rolledBackBy(last) : [])
    .flatMap(from =>
      resolve(restored).map(to =>
        describeUnrestored(snapshot.pipeline, from, to),
      ),
    )
    .find(Boolean);
}

function rejectionsIn(
  snapshot: PipelineSnapshot,
  stage: Stage,
  current: CurrentFreight[],
): StageFacts['rejections'] {
  const index = snapshotIndex(snapshot);
  const all = current.flatMap(({ freight: id }) => {
    const freight = index.freight(id);
    const rejection = freight && index.rejections().find(stage, freight);
    return rejection ? { ...rejection, freight: id } : [];
  });
  return all.length > 0 ? all : undefined;
}

function stoppingObjections({ objections = [] }: StageFacts, id?: string) {
  return objections.filter(
    ({ promotion, objection }) =>
      promotion.id === id && stops(objection, promotion),
  );
}

/** Returns the most serious objection that would stop a promotion. */
export function objectionTo(facts: StageFacts, promotionId?: string) {
  return stoppingObjections(facts, promotionId).at(0)?.objection;
}

/**
 * Returns the objection that arose before a promotion ended. A rollback in the
 * stage itself has its own findings.
 */
export function objectionDuring(facts: StageFacts, promotionId?: string) {
  return stoppingObjections(facts, promotionId).find(
    ({ promotion: { finishedAt = '' }, objection: { stage, at } }) =>
      stage !== facts.name && compareInstants(at!, finishedAt) < 0,
  )?.objection;
}

/** Returns the most serious objection that is recorded against the freight. */
export function objectionIn({ name, freight }: StageFacts, ids: string[]) {
  return freight
    .filter(
      (it): it is FreightWithStatus => ids.includes(it.id) && 'status' in it,
    )
    .flatMap(it =>
      objectionsInStatus({ name }, it).map(objection => ({
        kind: objection.kind,
        message: describeObjection(
          it,
          objection,
          objection.stage === name ? [name] : undefined,
        ),
      })),
    )
    .at(0);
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

import {
  GIT_STEP,
  canRerun,
  healthTypes,
  TASK_PHASES,
  hasFailedByItself,
  readStageRecords,
  stepCause,
  STEPS_THAT_WAIT_FOR_MERGE,
  isOpenPullRequest,
  CONTROLLER_STEPS,
  findSuperseders,
  own,
  compareText,
  DOWNTIME,
  isControlFlow,
  isLiveRequest,
  PipelineSnapshot,
  findPolicyWait,
  assessEvidence,
  MissingEvidence,
  snapshotIndex,
  findExcludedTags,
  finalStages,
  objectionsSince,
  describeUnrestored,
  rolledBackBy,
  currentSets,
  approvalFacts,
  lastOfEachKind,
  StageFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { comparePending } from '../steps/queueOrder';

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

/**
 * Returns why the current versions lack evidence that they run. A version that was
 * verified with evidence has no gap, unless a source explicitly reports one now.
 */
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

function lastToEndFirst(a: Promotion, b: Promotion): number {
  return (
    compareText(b.finishedAt ?? '', a.finishedAt ?? '') ||
    compareText(b.id, a.id)
  );
}

import {
  failedState,
  withoutDrift,
  isReplacedOutside,
  displayVersion,
  versionIn,
  currentSets,
  timelineMembers,
  assessPods,
  hasPassed,
  isUnfinished,
  isVerifiedIn,
  promotionOfRun,
  TASK_PHASES,
  tasksOf,
  verificationFailedAt,
  snapshotIndex,
  hasFailedTask,
  ENGINE_ACTOR,
  isControlFlow,
  PipelineSnapshot,
  assessEvidence,
  findMissingEvidence,
  MissingEvidence,
  isAdoptedIn,
  hasReturned,
  withCause,
  own,
  isRunOf,
  readServing,
  readVersionFacts,
  targetStatesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Stage,
  StageRun,
  StageTask,
  TargetState,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import { noChanges, PassChanges } from './changes';
import { stageConditions } from './conditions';
import { PassContext } from './context';
import { withoutDeferredFailures } from './deferredFailures';
import {
  findVerifiedEnvironment,
  planLateVerification,
} from './environmentVerification';
import { hasReachedEnvironment } from './reachedEnvironment';
import { RunProgress, advanceRun } from './advanceRun';
import { leadingRun, runIds, targetsOfSet } from './runsTogether';
import { endUnfinished } from './tasks';
import { isPromotedTo } from './deployments/resolveRevision';
import { trackFirstRun } from './proof';

/**
 * Updates the runs of all stages: starts runs for new freight, supersedes older
 * runs, creates and cancels tasks, and verifies freight that passed
 * verification.
 */
export function planStageRuns(context: PassContext): PassChanges {
  const changes = noChanges();
  const stages = context.snapshot.pipeline.stages.filter(
    stage => !isControlFlow(stage),
  );
  for (const stage of stages) {
    planStage(context, stage, changes);
  }
  supersede(
    context,
    context.snapshot.runs.filter(
      run => !stages.some(({ name }) => name === run.stage),
    ),
    run => removedStageMessage(context, run),
    changes,
  );
  return changes;
}

/** Explains why a stage no longer has runs. */
function removedStageMessage(
  { snapshot }: PassContext,
  { stage }: StageRun,
): string {
  return snapshot.pipeline.stages.some(({ name }) => name === stage)
    ? `${stage} is now a control-flow stage.`
    : `Stage ${stage} no longer exists.`;
}

function planStage(context: PassContext, stage: Stage, changes: PassChanges) {
  const { snapshot, now } = context;
  const current = snapshot.current.filter(c => c.stage === stage.name);
  const runs = snapshot.runs.filter(run => run.stage === stage.name);
  const targets = targetStatesOf(stage, snapshot.targets).map(target =>
    settleDrift(snapshot, stage, target, changes),
  );
  const counted = withoutDeferredFailures(snapshot, stage, targets, now);
  // Only a promotion starts the run that verifies adopted freight.
  const sets = currentSets(current, stage).filter(
    set => !set.some(entry => entry.adoptedFrom),
  );
  // If an outside change has replaced a set, its run must end, because its tasks
  // and health checks would test another version.
  const replaced = sets.filter(set =>
    set.some(entry => isReplacedOutside(snapshot, entry)),
  );
  const active = sets
    .filter(set => !replaced.includes(set))
    .map(set => planSet(context, { stage, set, targets: counted }, changes));
  supersede(
    context,
    // Create a run to supersede if there is none. Without one, the release would
    // count as a success.
    replaced
      .flat()
      .map(
        entry =>
          runs.find(run => isRunOf(run, entry)) ??
          startRun(context, entry, context.newId()),
      ),
    () => 'Replaced by a change outside Promotions.',
    changes,
  );
  supersede(
    context,
    runs.filter(run => !current.some(entry => isRunOf(run, entry))),
    () => 'Superseded by another version.',
    changes,
  );
  changes.conditions.push(
    ...stageConditions({ stage, snapshot, targets, runs: active, now }),
  );
}

/** A set is deployed and verified as a unit. */
function planSet(
  context: PassContext,
  {
    stage,
    set,
    targets,
  }: { stage: Stage; set: CurrentFreight[]; targets: TargetState[] },
  changes: PassChanges,
): RunProgress {
  const stored = set.map(entry =>
    context.snapshot.runs.find(run => isRunOf(run, entry)),
  );
  const fresh = set.filter((_, n) => !stored[n]);
  const ids = runIds(fresh, context.newId);
  const runs = set.map(
    (entry, n) =>
      stored[n] ?? startRun(context, entry, ids[fresh.indexOf(entry)], set),
  );
  const lead = leadingRun({ runs, current: set }, runs[0]);
  const pods = assessPods(
    readServing(readVersionFacts(context.snapshot, stage)),
    set,
  );
  const progress = advanceRun(context, {
    stage,
    pods,
    targets: targetsOfSet(targets, set, lead),
    run: resume(context, lead),
    healthChecks: set[runs.indexOf(lead)].healthChecks,
  });
  changes.tasksCreated.push(...progress.tasksCreated);
  changes.tasksUpdated.push(...progress.tasksUpdated);
  changes.timeline.push(...progress.timeline);
  const missing = progress.verifiedAt
    ? findMissingEvidence(
        assessEvidence(
          context.snapshot,
          stage,
          set.map(it => it.freight),
        ),
        context.now,
      )
    : undefined;
  // Notifications are about the first member. Keep the leader first regardless
  // of document order, because only its run is marked as aborted rather than
  // failed.
  const members = [lead, ...runs.filter(run => run !== lead)];
  set.forEach((entry, n) => {
    const run = trackFirstRun(
      context.snapshot,
      { ...progress.run, id: runs[n].id, freight: entry.freight },
      pods,
    );
    if (JSON.stringify(stored[n]) !== JSON.stringify(run)) {
      changes.runs.push(run);
    }
    verify(context, entry, { ...progress, run, missing }, changes);
    changes.verified.push(
      ...planLateVerification(context, entry, {
        stage,
        targets,
        run: stored[n],
      }),
    );
    changes.timeline.push(
      ...timelineEntries(context, members, stored[n], { ...progress, run }),
    );
  });
  return progress;
}

/**
 * The tasks of a run may reach only the environment that the stage belonged to
 * when the promotion was requested.
 */
function startRun(
  context: PassContext,
  entry: CurrentFreight,
  id: string,
  set = [entry],
): StageRun {
  const { pipeline, promotions, runs } = context.snapshot;
  // If this run replaces one that was still redeploying the version, it continues
  // that redeployment.
  const { redeployment } =
    runs.find(
      run =>
        run.redeployment &&
        run.stage === entry.stage &&
        run.freight === entry.freight &&
        run.promotionId === entry.promotionId &&
        !hasPassed(run.deploy),
    ) ?? {};
  const { environment } =
    (entry.promotionId === undefined
      ? pipeline.stages.find(({ name }) => name === entry.stage)
      : promotions.find(item => item.id === entry.promotionId)) ?? {};
  // Carry a failed verification over to the new run: it counts until another verification
  // completes. The members of a set share their state, so the first match is enough.
  const index = snapshotIndex(context.snapshot);
  const [lastFailedAt] = set.flatMap(({ stage, freight }) => {
    const status = index.freight(freight)?.status;
    const earlier =
      status && isVerifiedIn(status, stage) && index.newestRun(stage, freight);
    return (earlier && verificationFailedAt(earlier)) || [];
  });
  const { recovery } = index.newestRun(entry.stage, entry.freight) ?? {};
  return {
    id,
    stage: entry.stage,
    freight: entry.freight,
    promotionId: entry.promotionId,
    state: 'Progressing',
    deploy: 'Pending',
    verification: 'Pending',
    promotionTasks: 'Pending',
    round: 1,
    message: '',
    startedAt: entry.since,
    ...(lastFailedAt && { lastFailedAt }),
    ...(redeployment && { redeployment }),
    ...(recovery && {
      recovery: { ...recovery, rolledOutSince: undefined },
    }),
    ...(environment !== undefined && { environment }),
  };
}

/** Supersedes the runs in progress and cancels their tasks. */
function supersede(
  { snapshot, now }: PassContext,
  runs: StageRun[],
  why: (run: StageRun) => string,
  changes: PassChanges,
) {
  for (const run of runs.filter(({ state }) => state === 'Progressing')) {
    const message = why(run);
    changes.runs.push({
      ...superseded(run, snapshot.tasks, message, now),
      ...findUnready(snapshot, run),
    });
    changes.tasksUpdated.push(
      ...endUnfinished(
        snapshot.tasks.filter(task => task.runId === run.id),
        { state: 'Deprecated', message, by: ENGINE_ACTOR, now },
      ),
    );
  }
}

/**
 * Returns the result for a run that was already failing to deploy when the next
 * version landed. It ends as failed, and not merely as replaced.
 */
function findUnready(
  { promotions }: PipelineSnapshot,
  { stage, deploy, startedAt, promotionId }: StageRun,
): Partial<StageRun> | undefined {
  const [failure] = promotions
    .filter(
      it => it.stage === stage && it.id !== promotionId && !hasPassed(deploy),
    )
    .flatMap(({ landing }) =>
      landing?.replacesUnready && landing.at >= startedAt
        ? landing.failing
        : [],
    );
  return (
    failure && {
      deploy: 'Failed',
      message: withCause('It never became ready', failure.message),
    }
  );
}

/**
 * Resumes a superseded run of current freight, after its stage was removed and
 * added again, or an outside change was undone. Starts a new round if the run
 * had tasks.
 */
function resume({ snapshot }: PassContext, run: StageRun): StageRun {
  if (run.state !== 'Superseded') {
    return run;
  }
  const { finishedAt: _ended, verifyingSince: _since, ...rest } = run;
  const hadTasks = TASK_PHASES.some(
    phase => tasksOf(snapshot.tasks, run, phase).length > 0,
  );
  return {
    ...rest,
    state: 'Progressing',
    round: hadTasks ? run.round + 1 : run.round,
  };
}

/**
 * Keeps finished phases. Unfinished ones are deprecated, or failed if a task
 * has failed.
 */
function superseded(
  run: StageRun,
  tasks: readonly StageTask[],
  message: string,
  now: Date,
): StageRun {
  const finalState = (phase: 'deploy' | TaskPhase) =>
    isUnfinished({ state: run[phase] }) ? 'Deprecated' : run[phase];
  const finalTaskState = (phase: TaskPhase) =>
    hasFailedTask(tasksOf(tasks, run, phase)) ? 'Failed' : finalState(phase);
  return {
    ...run,
    state: 'Superseded',
    deploy: finalState('deploy'),
    verification: finalTaskState('verification'),
    promotionTasks: finalTaskState('promotionTasks'),
    message,
    finishedAt: now.toISOString(),
  };
}

/**
 * Verification is permanent. A repeated one normally only adds a timeline
 * entry.
 */
function verify(
  { snapshot, now }: PassContext,
  { stage, freight: id, external }: CurrentFreight,
  { run, verifiedAt, missing }: RunProgress & { missing?: MissingEvidence },
  changes: PassChanges,
) {
  const freight = snapshot.freight.find(f => f.id === id);
  if (!verifiedAt || !freight) {
    return;
  }
  const again = isVerifiedIn(freight.status, stage);
  const environment = findVerifiedEnvironment(snapshot, run);
  const stored = own(freight.status.verifiedIn, stage);
  const isSamePlace = environment === stored?.environment;
  const deployed =
    (isSamePlace && stored?.deployed) || hasReachedEnvironment(snapshot, run);
  const isNewPlace =
    environment !== undefined &&
    !(isSamePlace && deployed === stored?.deployed);
  if (
    !again ||
    isNewPlace ||
    (stored?.external && !external) ||
    hasReturned(freight.status, stage) ||
    isAdoptedIn(stage, freight)
  ) {
    changes.verified.push({
      stage,
      freight: id,
      at: verifiedAt,
      ...(environment !== undefined && { environment, deployed }),
      ...(external && { external: true }),
      ...(missing && { evidenceGap: missing.gap }),
    });
  } else if (run.round === 1) {
    return;
  }
  changes.timeline.push({
    at: now.toISOString(),
    kind: 'stage.verified',
    actor: ENGINE_ACTOR,
    stage,
    freight: id,
    promotionId: promotionOfRun(run),
    message: missing
      ? `${displayVersion(freight)} passed ${stage}, but nothing shows that it ran there.`
      : `${displayVersion(freight)} was verified in ${stage}${again ? ' again' : ''}.`,
  });
}

/**
 * Timeline entries for a run that failed or a phase that ended with a warning.
 */
function timelineEntries(
  { snapshot, now }: PassContext,
  members: StageRun[],
  before: StageRun | undefined,
  { run, messages }: RunProgress,
): PassChanges['timeline'] {
  const about = {
    at: now.toISOString(),
    actor: ENGINE_ACTOR,
    stage: run.stage,
    freight: run.freight,
    promotionId: promotionOfRun(run),
    data: { run: run.id, round: run.round, ...timelineMembers(members) },
  };
  const version = versionIn(snapshot, run.freight);
  const entries: PassChanges['timeline'] = [];
  for (const phase of TASK_PHASES) {
    if (run[phase] === 'Warning' && before?.[phase] !== 'Warning') {
      entries.push({
        ...about,
        kind: 'stage.warned',
        message: `${version} has a warning in ${run.stage}. ${
          messages[phase] ?? run.message
        }`,
        data: { ...about.data, phase },
      });
    }
  }
  if (run.state === 'Failed' && before?.state !== 'Failed') {
    entries.push({
      ...about,
      kind: 'stage.failed',
      message: `${version} failed in ${run.stage}. ${run.message}`,
      data: { ...about.data, state: failedState(run) },
    });
  }
  return entries;
}

/** Clears drift once its freight has been promoted to the stage. */
function settleDrift(
  snapshot: PipelineSnapshot,
  stage: Stage,
  target: TargetState,
  changes: PassChanges,
): TargetState {
  const settled = withoutDrift(
    target,
    freight =>
      snapshot.current.some(
        c => c.stage === stage.name && c.freight === freight,
      ),
    freight => isPromotedTo(snapshot, stage, freight),
  );
  if (settled !== target) {
    changes.targets.push(settled);
  }
  return settled;
}

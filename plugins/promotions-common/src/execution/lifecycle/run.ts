import {
  Condition,
  ConditionWatch,
  FreightStatus,
  Stage,
  StageRun,
  StageTask,
  TargetState,
  TaskDefinition,
  TaskPhase,
} from '../../model';
import { reportAbout } from '../../serving';
import { whyReplaced } from './deploy';
import { evaluateRunDeploy } from './redeploy';
import { aggregateRun, hasPassed, PhaseOutcome } from './phase';
import {
  assessTasks,
  failsFast,
  isUnfinished,
  TASK_PHASES,
  tasksOf,
} from './tasks';
import { awaitRecovery, PodEvidence } from './pods';

/** The result of evaluating a run. */
export interface RunOutcome {
  run: StageRun;
  /**
   * ISO 8601 time at which verification passed. Set only when it has just
   * passed.
   */
  verifiedAt?: string;
  /**
   * The phase that starts. The caller must create its tasks from the current
   * document, then evaluate the run again.
   */
  begins?: TaskPhase;
  /** A message for each evaluated phase. */
  messages: Partial<Record<'deploy' | TaskPhase, string>>;
}

/**
 * Computes the next state of a run. A passed phase stays passed: a later loss
 * of health shows as a condition and does not revoke verification. A failed
 * deployment recovers if its targets later report success. A failed task phase
 * recovers only when it is rerun.
 *
 * @param options - `tasks` may include tasks of other runs.
 */
export function evaluateRun(options: {
  run: StageRun;
  stage: Stage;
  targets: TargetState[];
  conditions: Condition[];
  /** Additional conditions to watch while the freight is in the stage. */
  healthChecks?: ConditionWatch[];
  /** IDs of the stage's freight of other origins. */
  alongside?: string[];
  tasks: StageTask[];
  /** @internal */
  pods?: PodEvidence;
  now: Date;
}): RunOutcome {
  const { stage } = options;
  if (isRunOver(options.run)) {
    return { run: options.run, messages: {} };
  }
  const { run, pause } = pauseOrResume(options);
  if (pause) {
    return { run, messages: { verification: pause } };
  }
  const now = options.now.toISOString();
  const phases: PhaseOutcome[] = [];
  const messages: RunOutcome['messages'] = {};
  let { message, recovery } = run;
  let since: string | undefined;
  let verifiedAt: string | undefined;
  let begins: TaskPhase | undefined;

  if (hasPassed(run.deploy)) {
    phases.push({ name: 'deploy', state: run.deploy });
  } else {
    const reported = evaluateRunDeploy(run, options, now);
    if (reported.state === 'Progressing' && isUndone(run, options.targets)) {
      return { run, messages: {} };
    }
    const { pods } = options;
    const { deploy, ...rest } = pods
      ? awaitRecovery(run, reported, pods, now)
      : { deploy: reported, recovery };
    recovery = rest.recovery;
    phases.push({ name: 'deploy', state: deploy.state });
    message = deploy.message;
    messages.deploy = message;
    // A redeployment can fail on a report from before its round. Date the failure to now,
    // or the grace period before an automatic rollback would already be used up.
    since = deploy.state === 'Failed' && run.round > 1 ? now : deploy.since;
  }

  for (const phase of TASK_PHASES) {
    const before = phases[phases.length - 1].state;
    const tasks = tasksOf(options.tasks, run, phase);
    if (!hasPassed(before)) {
      phases.push({ name: phase, state: 'Pending' });
    } else if (hasPassed(run[phase])) {
      phases.push({ name: phase, state: run[phase] });
    } else if (tasks.length > 0) {
      const outcome = assessTasks(phase, tasks, failsFast(stage, phase));
      phases.push({ name: phase, state: outcome.state });
      message = outcome.message;
      messages[phase] = message;
      since = outcome.endedAt;
    } else if (declaredTasks(stage, phase).length > 0) {
      phases.push({ name: phase, state: 'Pending' });
      begins = phase;
    } else {
      phases.push({ name: phase, state: 'Succeeded' });
    }
    const passes =
      hasPassed(phases[phases.length - 1].state) && !hasPassed(run[phase]);
    if (phase === 'verification' && passes) {
      verifiedAt = since ?? now;
    }
  }

  const { overall, phases: ended } = aggregateRun(phases);
  const next: StageRun = {
    ...run,
    state: overall,
    deploy: ended[0].state,
    verification: ended[1].state,
    promotionTasks: ended[2].state,
    message,
    recovery,
  };
  if (!recovery) {
    delete next.recovery;
  }
  if (begins === 'verification') {
    next.verifyingSince = now;
  }
  if (overall === 'Progressing') {
    delete next.finishedAt;
  } else if (overall !== run.state || run.finishedAt === undefined) {
    // A repeated failure keeps its original time.
    next.finishedAt = since ?? now;
  }
  return { run: next, messages, verifiedAt, begins };
}

/**
 * Whether the targets on which the deployment failed have returned to another version. The
 * run then stays failed, instead of appearing to deploy again. Targets that succeeded may
 * keep the version.
 */
function isUndone(run: StageRun, targets: TargetState[]): boolean {
  const { deploy, freight, finishedAt = '' } = run;
  const reports = targets.flatMap(it => reportAbout(it, freight) ?? []);
  const others = targets.filter(it => !reportAbout(it, freight));
  return (
    deploy === 'Failed' &&
    (reports.length === 0 ||
      (reports.every(({ phase }) => phase === 'Succeeded') &&
        others.some(({ receivedAt }) => receivedAt > finishedAt)))
  );
}

/**
 * Tasks that run against another version say nothing about this one. So the
 * verification pauses, and starts a new round once the version is back and the
 * old tasks have ended. A paused run has no `verifyingSince` and cannot time out.
 */
function pauseOrResume(options: {
  run: StageRun;
  stage: Stage;
  targets: TargetState[];
  tasks: StageTask[];
}): { run: StageRun; pause?: string } {
  const { run, stage, targets } = options;
  if (!hasPassed(run.deploy) || hasPassed(run.verification)) {
    return { run };
  }
  const { verifyingSince, ...paused } = run;
  const tasks = tasksOf(options.tasks, run, 'verification');
  const isStale = verifyingSince === undefined && tasks.length > 0;
  const pause =
    whyReplaced(stage, run.freight, targets) ??
    (isStale && tasks.some(isUnfinished)
      ? 'Verification restarts when its earlier tasks have finished.'
      : undefined);
  if (pause) {
    return { run: { ...paused, message: pause }, pause };
  }
  return isStale
    ? { run: { ...run, round: run.round + 1, verification: 'Pending' } }
    : { run };
}

/**
 * Returns whether a run is final unless it is rerun. A failed deployment is not
 * final, because it can still succeed.
 */
export function isRunOver({ state, deploy }: StageRun): boolean {
  return (
    state === 'Superseded' ||
    state === 'Succeeded' ||
    (state === 'Failed' && hasPassed(deploy))
  );
}

/** The tasks that a stage declares for a phase. */
export function declaredTasks(
  stage: Stage,
  phase: TaskPhase,
): TaskDefinition[] {
  return (
    (phase === 'verification'
      ? stage.verification?.tasks
      : stage.promotionTasks) ?? []
  );
}

/** Whether the freight is verified in the stage. */
export function isVerifiedIn(status: FreightStatus, stage: string): boolean {
  return Object.hasOwn(status.verifiedIn, stage);
}

import {
  findExpectedWait,
  healthConditions,
  isUnfinished,
  presentPhase,
  tasksOf,
  nameOf,
  Release,
  stepName,
  formatList,
  parenthetical,
  sentence,
  toMillis,
  PipelineSnapshot,
  labeledRequirementMessage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Requirement,
  Stage,
  StageRun,
  StageTask,
} from '@promotions/backstage-plugin-promotions-common';

/** A release in progress, or a request that waits for another system. */
export interface TrackedRelease extends Release {
  stage: Stage;
  /** The requirement that keeps a request from starting. */
  obstacle?: Requirement;
}

/** The current activity of a release and the time of its last progress. */
export interface Activity {
  /** Can be in the future, while a task waits for its next measurement. */
  advancedAtMs: number;
  /** Absent if it only waits for a person, a window or a known time. */
  wait?: Obstacle;
}

type Obstacle = Required<
  Pick<NonNullable<StageRun['problem']>, 'message' | 'check'>
>;

/** Reasons of a health condition that explain why nothing is deployed. */
const NOT_DEPLOYING = ['NotFound', 'Suspended', 'AwaitingParent'];

type ActiveStep = PipelineSnapshot['activeSteps'][number];

/**
 * Summarizes how far a release has come. Only a change of this text counts as
 * progress, because repeated reports and changing messages can go on for ever.
 * Empty at the start.
 */
export function milestoneOf(
  snapshot: PipelineSnapshot,
  release: TrackedRelease,
): string {
  if (release.obstacle) {
    return 'blocked';
  }
  const { run } = release;
  const arrived = release.arrived.length;
  return [
    run && run.round > 1 && `round ${run.round}`,
    run && !isDeploying(release) && presentPhase(run),
    arrived > 0 && `${arrived} deployed`,
    isDeploymentPaused(snapshot, release) && 'paused',
  ]
    .filter(Boolean)
    .join(', ');
}

export function activityOf(
  snapshot: PipelineSnapshot,
  release: TrackedRelease,
): Activity {
  const { promotion, progress, run, obstacle } = release;
  const milestoneAt = progress?.at ?? run?.startedAt ?? release.since;
  if (obstacle) {
    return {
      advancedAtMs: toMillis(milestoneAt),
      wait: {
        message: labeledRequirementMessage(obstacle),
        check: 'checkRequirement',
      },
    };
  }
  const phase = run && presentPhase(run);
  if (phase === 'deploy') {
    return {
      advancedAtMs: toMillis(milestoneAt),
      ...(!isDeploymentPaused(snapshot, release) && {
        wait: deploymentWait(snapshot, release),
      }),
    };
  }
  const tasks = run && phase ? tasksOf(snapshot.tasks, run, phase) : [];
  const stepsOf = (id: string) =>
    snapshot.activeSteps.filter(({ work }) => work.id === id);
  const open = run ? tasks.filter(isUnfinished) : [promotion!];
  const times = [
    milestoneAt,
    ...tasks.flatMap(it => [it.createdAt, it.finishedAt]),
    ...tasks.map(it => it.measurements?.nextAt),
    ...open
      .flatMap(({ id }) => stepsOf(id))
      .flatMap(it => [it.startedAt, it.finishedAt, it.resumedAt]),
  ];
  const waits = open.map(work =>
    stepWait(stepsOf(work.id), 'runId' in work ? work : undefined),
  );
  return {
    advancedAtMs: Math.max(...times.flatMap(at => (at ? toMillis(at) : []))),
    // Without open tasks, the verification is paused until the version is back.
    wait:
      open.length > 0 ? waits.find(Boolean) : deploymentWait(snapshot, release),
  };
}

function isDeploymentPaused(
  { targets, conditions }: PipelineSnapshot,
  release: TrackedRelease,
): boolean {
  return (
    isDeploying(release) &&
    findExpectedWait({
      ...release.subject,
      stage: release.stage,
      targets,
      conditions,
    }) !== undefined
  );
}

export function isDeploying({ run }: Release): boolean {
  return run !== undefined && presentPhase(run) === 'deploy';
}

function deploymentWait(
  snapshot: PipelineSnapshot,
  { stage, run, arrived }: TrackedRelease,
): Obstacle {
  const cause = healthConditions(snapshot, stage).find(({ reason = '' }) =>
    NOT_DEPLOYING.includes(reason),
  );
  const missing = stage.targets
    .map(({ name }) => name)
    .filter(name => !arrived.includes(name));
  return missing.length > 0 && arrived.length < stage.requiredTargets
    ? {
        message: `Waiting for ${listOf(missing)} to report the deployment. ${
          cause?.message ?? ''
        }`.trim(),
        check: 'checkTargets',
      }
    : {
        message: run!.message,
        check: 'checkRollout',
      };
}

const MAX_LISTED = 5;

function listOf(names: string[]): string {
  const more = names.length - MAX_LISTED;
  return formatList(
    more > 1 ? [...names.slice(0, MAX_LISTED), `${more} more targets`] : names,
  );
}

function stepWait(
  steps: ActiveStep[],
  task: StageTask | undefined,
): Obstacle | undefined {
  const running = steps.filter(({ state }) => state === 'Running');
  if (running.length === 0) {
    return {
      message: `Waiting for a worker to run ${
        task ? `the task ${nameOf(task)}` : 'the next step'
      }.`,
      check: 'checkWorker',
    };
  }
  const step = running.find(({ waitingFor }) => !waitingFor);
  const subject = task
    ? `task ${nameOf(task)}`
    : `step ${step && stepName(step)}`;
  return (
    step && {
      message: sentence(
        `Waiting for the ${subject}${
          step.target ? ` in ${step.target}` : ''
        }${parenthetical(step.message)}`,
      ),
      check: 'checkStep',
    }
  );
}

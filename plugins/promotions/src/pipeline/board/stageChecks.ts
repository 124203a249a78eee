import {
  BoardStage,
  Condition,
  StageRun,
  StageTask,
  TargetReport,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import {
  driftedTargets,
  outsideChangeIn,
  runningSituation,
  SITUATIONS,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { includesHeld } from '../../model/heldVersions';
import { isRollback } from '../../model/rollback';
import { runPhases } from '../../promotion/StageRun/stageRun';
import {
  otherFreightOf,
  stageConditionTone,
  taskTone,
  Tone,
} from '../../model/tones';

/** A condition of the running version, as its stage's card shows it. */
export type StageCheck = {
  /** Type of the condition that has the reason and the history. */
  type: string;
  tone: Tone;
  message?: string;
  /** The targets that have this result, if the check counts targets. */
  share?: { done: number; total: number };
} & (
  | {
      kind: 'condition';
      condition: Condition;
      /** The targets that have this result. */
      targets: string[];
    }
  | { kind: 'task'; task: StageTask }
  | { kind: 'outside'; status: 'changedOutside' | 'changeIneffective' }
  | {
      kind: 'phase';
      status:
        | 'deploying'
        | 'running'
        | 'deployFailed'
        | 'verifying'
        | 'verified'
        | 'verificationFailed'
        | 'tasksFailed'
        | 'stalled'
        | 'rollbackStalled'
        | 'drifted';
    }
);

/** Most severe first. */
export const CHECK_TONES = [
  'danger',
  'warning',
  'waiting',
  'info',
  'success',
  'neutral',
] as const;

const severity = (tone: Tone) => CHECK_TONES.findIndex(each => each === tone);

/** Types that the card derives from the run, the targets or the promotion. */
const DERIVED_TYPES = new Set([
  'Deployed',
  'Verified',
  'PromotionTasks',
  'Drifted',
  'PullRequestOpen',
]);

const STALLED = { kind: 'phase', type: 'Deployed', tone: 'warning' } as const;

/** Returns health, deployment, verification and custom conditions, in order. */
export function stageChecks(stage: BoardStage): StageCheck[] {
  if (stage.controlFlow || stage.current.length === 0) {
    return [];
  }
  const reported = reportedChecks(stage);
  const outside = outsideChangeIn(stage);
  if (outside) {
    // A passing check says nothing about a version that is only in git.
    const isRunning =
      stage.actual?.source === 'running' &&
      !stage.actual.targets &&
      includesHeld(stage.actual, outside);
    const status = outside.change.ineffective
      ? 'changeIneffective'
      : 'changedOutside';
    return [
      ...reported.filter(({ tone }) => isRunning || tone !== 'success'),
      {
        kind: 'outside',
        type: 'Drifted',
        status,
        tone: SITUATIONS[status].tone,
      },
    ];
  }
  const { run, actual } = stage;
  const { name } = runningSituation(stage);
  const isUndone =
    name === 'drifted' && !actual?.freight.some(id => id === run?.freight);
  const isHealth = ({ type }: StageCheck) =>
    (stage.healthy ?? ['Healthy']).includes(type);
  return [
    ...(name === 'stalled' || name === 'rollbackStalled'
      ? [{ ...STALLED, status: name }]
      : []),
    ...reported.filter(isHealth),
    ...(run && !isUndone ? runChecks(stage, run) : []),
    // Targets run another version until a rollout reaches them.
    ...(run?.deploy === 'Progressing' && name !== 'drifted'
      ? []
      : driftChecks(stage)),
    ...reported.filter(check => !isHealth(check)),
  ];
}

/** One check per condition type, with the worst result of all targets. */
function reportedChecks(stage: BoardStage): StageCheck[] {
  const all = stage.conditions
    .filter(each => !DERIVED_TYPES.has(each.type) && !isRollback(each))
    .map(condition => ({ condition, tone: toneOf(stage, condition) }));
  return [...new Set(all.map(({ condition }) => condition.type))].map(type => {
    const results = all
      .filter(({ condition }) => condition.type === type)
      .sort((a, b) => severity(a.tone) - severity(b.tone));
    const [{ condition, tone }] = results;
    const alike = results.filter(
      other =>
        other.condition.status === condition.status &&
        otherFreightOf(stage, other.condition) ===
          otherFreightOf(stage, condition),
    );
    return {
      kind: 'condition',
      type,
      condition,
      targets: alike.flatMap(other => other.condition.target ?? []),
      tone,
      message: condition.message ?? condition.reason,
      share:
        results.length > 1
          ? { done: alike.length, total: results.length }
          : undefined,
    };
  });
}

/** A version that is still being deployed may yet become healthy. */
function toneOf(stage: BoardStage, condition: Condition): Tone {
  const tone = stageConditionTone(stage, condition);
  const { deploy, problem } = stage.run ?? {};
  return tone === 'danger' &&
    deploy === 'Progressing' &&
    problem?.kind !== 'unhealthy'
    ? 'warning'
    : tone;
}

const TASKS_FAILED: StageCheck = {
  kind: 'phase',
  type: 'PromotionTasks',
  status: 'tasksFailed',
  tone: 'danger',
};

function runChecks(stage: BoardStage, run: StageRun): StageCheck[] {
  const tasks = runPhases(run, stage.tasks).flatMap(phase => phase.tasks);
  const inPhase = (phase: TaskPhase, type: string) =>
    tasks
      .filter(task => task.phase === phase)
      .map(task => taskCheck(type, task))
      // The phase has the one red badge, and the sentence names the task.
      .filter(({ tone }) => tone !== 'danger' || run[phase] !== 'Failed');
  return [
    ...deployChecks(stage, run),
    ...inPhase('verification', 'Verified'),
    ...verificationChecks(stage, run),
    ...inPhase('promotionTasks', 'PromotionTasks'),
    ...(run.promotionTasks === 'Failed' ? [TASKS_FAILED] : []),
  ];
}

function deployChecks(stage: BoardStage, run: StageRun): StageCheck[] {
  const total = stage.targets.length;
  const done = stage.targets.filter(({ state }) => {
    const reports: TargetReport[] = state?.reports ?? (state ? [state] : []);
    return reports.some(
      ({ freight, phase }) => freight === run.freight && phase === 'Succeeded',
    );
  }).length;
  const base = { kind: 'phase', type: 'Deployed' } as const;
  if (run.deploy === 'Failed') {
    return [{ ...base, status: 'deployFailed', tone: 'danger' }];
  }
  const share = total > 0 ? { done, total } : undefined;
  if (run.deploy === 'Progressing') {
    // The problem has its own badge.
    const tone = run.problem ? 'neutral' : runningSituation(stage).tone;
    return [{ ...base, status: 'deploying', tone, share }];
  }
  // With too few targets, they have moved on to another version.
  const tone = done >= stage.requiredTargets ? 'success' : 'neutral';
  return share ? [{ ...base, status: 'running', tone, share }] : [];
}

function verificationChecks(stage: BoardStage, run: StageRun): StageCheck[] {
  const base = { kind: 'phase', type: 'Verified' } as const;
  switch (run.verification) {
    case 'Succeeded':
    case 'Warning':
      return [{ ...base, status: 'verified', tone: 'success' }];
    case 'Failed':
      return [{ ...base, status: 'verificationFailed', tone: 'danger' }];
    case 'Progressing':
      // The tasks show their own progress.
      return stage.tasks.length > 0
        ? []
        : [{ ...base, status: 'verifying', tone: 'info' }];
    default:
      return [];
  }
}

function taskCheck(type: string, task: StageTask): StageCheck {
  const isOptionalFailure = task.state === 'Failed' && !task.blocking;
  const tone = isOptionalFailure ? 'warning' : taskTone(task.state);
  const { measurements, message } = task;
  const share =
    measurements && !task.finishedAt
      ? {
          done: measurements.results.filter(({ state }) => state !== 'Errored')
            .length,
          total: measurements.count,
        }
      : undefined;
  return { kind: 'task', type, task, tone, message, ...(share && { share }) };
}

function driftChecks(stage: BoardStage): StageCheck[] {
  const done = driftedTargets(stage).length;
  const total = stage.targets.length;
  return done === 0
    ? []
    : [
        {
          kind: 'phase',
          type: 'Drifted',
          status: 'drifted',
          tone: 'warning',
          share: total > 1 ? { done, total } : undefined,
        },
      ];
}

import {
  BoardStage,
  Condition,
  StageRun,
  StageTask,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import {
  conditionName,
  driftedTargets,
  FindingKind,
  findingsOf,
  hasPassed,
  isInGroup,
  isRollback,
  KnownFinding,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { runPhases } from '../../promotion/StageRun/stageRun';
import {
  conditionResult,
  isHealthCheck,
  otherFreightOf,
  taskTone,
  Tone,
} from '../../model/tones';
import { isInHeadline, isSettledAndHealthy } from '../../model/serving';
import { hasKind } from '../../model/findings';
import { cardFindings } from './cardFindings';

/** A condition of a stage or its latest release, as the card shows it. */
export type StageCheck = {
  /** Type of the condition that has the reason and the history. */
  type: string;
  tone: Tone;
  message?: string;
  /** The finding that gives it its label and tone. */
  finding?: KnownFinding;
  /**
   * Whether the check has passed, even if its badge is not green because the
   * stage is not settled and healthy.
   */
  hasPassed?: boolean;
  /** The freight that it describes, if that is not in the headline. */
  otherFreight?: string;
  /** The targets that have this result, if the check counts targets. */
  share?: { done: number; total: number };
} & (
  | {
      kind: 'condition';
      /** The type to display. */
      name: string;
      condition: Condition;
      status: string;
      /** The targets that have this result. */
      targets: string[];
    }
  | { kind: 'task'; task: StageTask }
  | { kind: 'phase' | 'finding'; status: FindingKind }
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

/**
 * Returns health, deployment, verification and custom conditions, in order.
 *
 * A badge describes the headline, or names its own version. What another version's
 * release has passed is omitted. A passed check is green only while the stage is
 * settled and healthy.
 */
export function stageChecks(stage: BoardStage): StageCheck[] {
  const { run, controlFlow, current } = stage;
  const hasVersion = !controlFlow && current.length > 0;
  // An external stage can run something that is none of the pipeline's versions.
  const isRunning = hasVersion || (stage.external && stage.serving);
  const reported = isRunning ? reportedChecks(stage) : [];
  const otherFreight = unlessInHeadline(stage, run?.freight);
  const ofRun = (hasVersion && run ? runChecks(stage, run) : [])
    .map(check => ({ ...check, otherFreight }))
    .filter(check => !(otherFreight && check.hasPassed));
  const isGreen = isSettledAndHealthy(stage);
  const checks = [
    ...reported.filter(check => isHealthCheck(stage, check)),
    ...ofRun,
    ...reported.filter(check => !isHealthCheck(stage, check)),
  ].map((check): StageCheck =>
    check.tone === 'success' && (!isGreen || check.otherFreight)
      ? { ...check, tone: 'neutral' }
      : check,
  );
  const { lead } = cardFindings(stage);
  return lead && !checks.some(({ finding }) => finding === lead)
    ? [...checks, findingCheck(stage, lead)]
    : checks;
}

function unlessInHeadline(stage: BoardStage, freight: string | undefined) {
  return freight && !isInHeadline(stage, freight) ? freight : undefined;
}

function findingCheck(stage: BoardStage, finding: KnownFinding) {
  const { kind: status, tone } = finding;
  const total = stage.targets.length;
  const share =
    status === 'drifted' && total > 1
      ? { done: driftedTargets(stage).length, total }
      : undefined;
  return {
    kind: 'finding',
    type: status,
    status,
    tone,
    finding,
    share,
  } as const;
}

/** One check per condition type, with the worst result of all targets. */
function reportedChecks(stage: BoardStage): StageCheck[] {
  const all = stage.conditions
    .filter(each => !DERIVED_TYPES.has(each.type) && !isRollback(each))
    .map(condition => conditionResult(stage, condition));
  const names = new Set(
    all.map(({ condition }) => conditionName(condition.type)),
  );
  return [...names].map(name => {
    const results = all
      .filter(({ condition }) => conditionName(condition.type) === name)
      .sort((a, b) => severity(a.tone) - severity(b.tone));
    const [worst] = results;
    const { condition } = worst;
    const alike = results.filter(
      other =>
        other.status === worst.status &&
        other.finding === worst.finding &&
        otherFreightOf(stage, other.condition) ===
          otherFreightOf(stage, condition),
    );
    return {
      kind: 'condition',
      type: condition.type,
      name,
      ...worst,
      hasPassed: worst.tone === 'success',
      otherFreight:
        otherFreightOf(stage, condition) ??
        (isHealthCheck(stage, condition)
          ? undefined
          : unlessInHeadline(stage, condition.freight)),
      targets: [...new Set(alike.flatMap(it => it.condition.target ?? []))],
      message: condition.message,
      share:
        results.length > 1
          ? { done: alike.length, total: results.length }
          : undefined,
    };
  });
}

function runChecks(stage: BoardStage, run: StageRun): StageCheck[] {
  const tasks = runPhases(run, stage.tasks).flatMap(phase => phase.tasks);
  const inPhase = (phase: TaskPhase, type: string) =>
    tasks
      .filter(task => task.phase === phase)
      .map(task => taskCheck(type, task))
      // Omit the failed tasks of a failed phase: the phase already has a red
      // badge, and the finding's sentence names the task.
      .filter(({ tone }) => tone !== 'danger' || run[phase] !== 'Failed');
  // A phase that runs or has failed is shown as its finding.
  const phase = (type: string, ...kinds: FindingKind[]): StageCheck[] =>
    findingsOf(stage)
      .filter(it => it.runId === run.id && hasKind(it, ...kinds))
      // The badge of a Rollout, or of failing pods, says more.
      .filter(({ detailOf }) => detailOf !== 'podsFailing')
      .filter(({ detailOf = '' }) => !isInGroup({ kind: detailOf }, 'canary'))
      .map(it => ({ ...findingCheck(stage, it), kind: 'phase', type }));
  const passed = (type: string, status: FindingKind) =>
    ({
      kind: 'phase',
      type,
      status,
      tone: 'success',
      hasPassed: true,
    }) as const;
  const share = deployedShare(stage, run);
  const deployed: StageCheck[] =
    share && hasPassed(run.deploy)
      ? [
          {
            ...passed('Deployed', 'running'),
            // Not green if too few targets still run this version, because the
            // others have moved on to another one since the deployment passed.
            ...(share.done < stage.requiredTargets && { tone: 'neutral' }),
            share,
          },
        ]
      : [];
  return [
    ...phase('Deployed', 'deploying', 'rollingBack').map(it => ({
      ...it,
      // Omit the count once every target has the version: the deployment then
      // waits only for health.
      share: share?.done === share?.total ? undefined : share,
    })),
    ...phase('Deployed', 'deployFailed'),
    ...deployed,
    ...inPhase('verification', 'Verified'),
    ...phase('Verified', 'verifying', 'verificationFailed'),
    ...(hasPassed(run.verification) && !stage.isUnproven
      ? [passed('Verified', 'verified')]
      : []),
    ...(findingsOf(stage).some(it => hasKind(it, 'committed'))
      ? [{ ...passed('Verified', 'committed'), tone: 'neutral' as const }]
      : []),
    ...inPhase('promotionTasks', 'PromotionTasks'),
    ...phase('PromotionTasks', 'finishing', 'tasksFailed'),
  ];
}

function deployedShare({ targets, serving }: BoardStage, run: StageRun) {
  const done = targets.filter(({ name }) =>
    serving?.facts.some(
      ({ target, given, incoming }) =>
        target === name &&
        given?.freight.includes(run.freight) &&
        incoming?.freight !== run.freight,
    ),
  ).length;
  return targets.length > 0 ? { done, total: targets.length } : undefined;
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
  return {
    kind: 'task',
    type,
    task,
    tone,
    message,
    hasPassed: tone === 'success',
    ...(share && { share }),
  };
}

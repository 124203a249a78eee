import {
  driftOf,
  declaredTasks,
  ENGINE_ACTOR,
  PipelineSnapshot,
  versionIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  Stage,
  TargetState,
  TaskState,
} from '@promotions/backstage-plugin-promotions-common';
import { whyUnresolved } from './deployments/resolveReport';
import { RunProgress } from './advanceRun';

/** The phases of a run and their condition types. */
const PHASES = [
  ['deploy', 'Deployed'],
  ['verification', 'Verified'],
  ['promotionTasks', 'PromotionTasks'],
] as const;

/**
 * Returns the conditions that the engine reports for a stage, if they changed:
 * `Deployed`, `Verified` and `PromotionTasks` for its current freight, and
 * `Drifted` for each target that has reported.
 */
export function stageConditions(options: {
  stage: Stage;
  snapshot: PipelineSnapshot;
  targets: TargetState[];
  runs: RunProgress[];
  now: Date;
}): Condition[] {
  const { stage, snapshot, targets, now } = options;
  const at = now.toISOString();
  const base = {
    stage: stage.name,
    source: ENGINE_ACTOR,
    observedAt: at,
    lastTransitionAt: at,
  };
  const here = snapshot.conditions.filter(c => c.stage === stage.name);
  const stored = ({ type, target }: Pick<Condition, 'target' | 'type'>) =>
    here.find(c => c.type === type && c.target === target);
  const desired: Condition[] = [];
  const [newest] = [...options.runs].sort((a, b) =>
    b.run.startedAt.localeCompare(a.run.startedAt),
  );
  let message: string | undefined;
  for (const [phase, type] of newest ? PHASES : []) {
    const { run, messages } = newest;
    const about = { ...base, type, freight: run.freight };
    const before = stored(about);
    // A pending phase shows the message of the phase before it.
    message = messages[phase] ?? message;
    if (phase === 'promotionTasks' && !before && !hasPromotionTasks(stage)) {
      continue;
    }
    const phaseStatus = describe(run[phase]);
    const previousMessage =
      before?.freight === run.freight && before.reason === phaseStatus.reason
        ? before.message
        : undefined;
    desired.push({
      ...about,
      ...phaseStatus,
      message: message ?? previousMessage ?? run.message,
    });
  }
  const hasPromoted = snapshot.current.some(it => it.stage === stage.name);
  for (const state of stage.external ? [] : targets) {
    const { target } = state;
    const drift = hasPromoted ? driftOf(state) : undefined;
    const { freight, url, revision } = drift ?? state;
    const noDrift = state.drift ? 'NothingPromoted' : 'AsPromoted';
    const reported = freight ? versionIn(snapshot, freight) : revision;
    desired.push({
      ...base,
      type: 'Drifted',
      target,
      freight,
      url,
      status: drift ? 'True' : 'False',
      reason: drift ? 'NotPromoted' : noDrift,
      message: drift
        ? (freight === undefined &&
            whyUnresolved(snapshot, { stage, target }, state)) ||
          `${target} reports ${reported}, which is not the version promoted to ${stage.name}.`
        : `${target} reports ${reported}.`,
    });
  }
  return desired.flatMap(condition => {
    const before = stored(condition);
    if (!before) {
      return [condition];
    }
    return sameContent(before, condition)
      ? []
      : [
          {
            ...condition,
            lastTransitionAt:
              before.status === condition.status
                ? before.lastTransitionAt
                : condition.lastTransitionAt,
          },
        ];
  });
}

function sameContent(a: Condition, b: Condition): boolean {
  return (
    a.status === b.status &&
    a.reason === b.reason &&
    a.message === b.message &&
    a.freight === b.freight &&
    // Ignore a changed link while the status is `False`. Each report can have
    // another link, and rewriting the condition would restart the grace period.
    (a.url === b.url || a.status === 'False')
  );
}

function hasPromotionTasks(stage: Stage): boolean {
  return declaredTasks(stage, 'promotionTasks').length > 0;
}

function describe(state: TaskState): Pick<Condition, 'status' | 'reason'> {
  switch (state) {
    case 'Succeeded':
    case 'Warning':
      return { status: 'True', reason: state };
    case 'Failed':
    case 'Deprecated':
      return { status: 'False', reason: state };
    default:
      return { status: 'Unknown', reason: state };
  }
}

import { compareInstants, compareText } from '../../lib/time/instant';
import {
  Condition,
  CurrentFreight,
  Freight,
  PipelineSnapshot,
  Promotion,
  Stage,
  StageRun,
  TargetState,
} from '../../model';
import { healthConditions, healthGracePeriod, isRunOf } from '../lifecycle';

/** The rows of one stage that its releases follow from. */
export interface StageRecords {
  name: string;
  /** Known freight, for its names and origins. */
  freight: readonly Freight[];
  current: CurrentFreight[];
  targets: Array<Stage['targets'][number] & { state?: TargetState }>;
  /** Defaults to all. */
  requiredTargets?: number;
  conditions: Condition[];
  health: Condition[];
  /** The runs of the current freight, newest first. */
  runs: StageRun[];
  /** At least the open ones, the last success and the last that was interrupted. */
  promotions: Promotion[];
  /** How long a health check may fail during a release, in milliseconds. */
  gracePeriod?: number;
}

export type RecordSource = Pick<
  PipelineSnapshot,
  'freight' | 'current' | 'targets' | 'conditions' | 'runs' | 'promotions'
> &
  Parameters<typeof healthGracePeriod>[0];

export function readStageRecords(
  source: RecordSource,
  stage: Stage,
): StageRecords {
  const inStage = <T extends { stage: string }>(items: readonly T[]) =>
    items.filter(item => item.stage === stage.name);
  const current = inStage(source.current);
  const states = inStage(source.targets);
  return {
    name: stage.name,
    freight: source.freight,
    current,
    targets: stage.targets.map(target => ({
      ...target,
      state: states.find(state => state.target === target.name),
    })),
    requiredTargets: stage.requiredTargets,
    conditions: inStage(source.conditions).map(it =>
      withoutStaleCanaries(it, stage, current),
    ),
    health: healthConditions(source, stage),
    runs: source.runs
      .filter(run => current.some(entry => isRunOf(run, entry)))
      .sort(
        (a, b) =>
          compareInstants(b.startedAt, a.startedAt) || compareText(b.id, a.id),
      ),
    promotions: inStage(source.promotions),
    gracePeriod: healthGracePeriod(source, stage),
  };
}

/** A condition that is no longer watched keeps its last report for ever. */
function withoutStaleCanaries(
  condition: Condition,
  stage: Stage,
  current: CurrentFreight[],
): Condition {
  const { type, target, source, diagnosis } = condition;
  if (!diagnosis?.canaries) {
    return condition;
  }
  const checks = current.flatMap(({ healthChecks = [] }) => healthChecks);
  const isWatched =
    [...stage.conditions, ...checks].some(
      it => it.type === type && it.target === target,
    ) ||
    // A step's Application is also watched before the first promotion.
    (source.startsWith('step:') && !stage.external && checks.length === 0);
  return isWatched
    ? condition
    : { ...condition, diagnosis: { ...diagnosis, canaries: undefined } };
}

import {
  Condition,
  CurrentFreight,
  DesiredState,
  Freight,
  PipelineSnapshot,
  Promotion,
  Stage,
  StageRun,
  TargetState,
} from '../model';
import { KnownVersions, overwrittenFreight } from '../versions';
import { isEndedCheck } from './endedChecks';
import { desiredStateViews } from './git';

/** The rows of one stage that its versions follow from. */
export interface VersionFacts {
  name: string;
  requests: Stage['freight'];
  /** Known freight, for its names and origins. */
  freight: readonly Freight[];
  current: CurrentFreight[];
  overwritten: string[];
  desired: DesiredState[];
  targets: Array<Stage['targets'][number] & { state?: TargetState }>;
  conditions: Condition[];
  /** At least the runs of the current freight. */
  runs: StageRun[];
  /** At least the running one. */
  promotions: Promotion[];
}

/** Without the optional parts, only `given` of the result is complete. */
export type VersionRecords = KnownVersions &
  Pick<PipelineSnapshot, 'targets' | 'desiredStates'> &
  Partial<
    Pick<PipelineSnapshot, 'pipeline' | 'conditions' | 'runs' | 'promotions'>
  >;

export function readVersionFacts(
  source: VersionRecords,
  stage: Stage,
): VersionFacts {
  const inStage = <T extends { stage: string }>(items: readonly T[] = []) =>
    items.filter(item => item.stage === stage.name);
  const current = inStage(source.current);
  const states = inStage(source.targets);
  return {
    name: stage.name,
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
    // Omit the results of checks that no longer run. The next pass deletes them, but an
    // inactive pipeline may not have a pass for a long time.
    conditions: inStage(source.conditions).filter(
      it => !isEndedCheck(it, stage, source),
    ),
    runs: inStage(source.runs),
    promotions: inStage(source.promotions),
  };
}

import { compareInstants, compareText } from '../../lib/time/instant';
import {
  Condition,
  PipelineSnapshot,
  Promotion,
  Stage,
  StageRun,
} from '../../model';
import { healthConditions, healthGracePeriod, isRunOf } from '../lifecycle';
import { readVersionFacts, VersionFacts, VersionRecords } from '../../serving';

/** The rows of one stage that its releases follow from. */
export interface StageRecords extends VersionFacts {
  /** Defaults to all. */
  requiredTargets?: number;
  health: Condition[];
  /** The runs of the current freight, newest first. */
  runs: StageRun[];
  /** At least the open ones, the last success and the last that was interrupted. */
  promotions: Promotion[];
  /** How long a health check may fail during a release, in milliseconds. */
  gracePeriod?: number;
}

export type RecordSource = VersionRecords &
  Pick<PipelineSnapshot, 'conditions' | 'runs' | 'promotions'> &
  Parameters<typeof healthGracePeriod>[0];

export function readStageRecords(
  source: RecordSource,
  stage: Stage,
): StageRecords {
  const facts = readVersionFacts(source, stage);
  return {
    ...facts,
    requiredTargets: stage.requiredTargets,
    health: healthConditions(source, stage),
    runs: facts.runs
      .filter(run => facts.current.some(entry => isRunOf(run, entry)))
      .sort(
        (a, b) =>
          compareInstants(b.startedAt, a.startedAt) || compareText(b.id, a.id),
      ),
    gracePeriod: healthGracePeriod(source, stage),
  };
}

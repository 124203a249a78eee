import { CurrentFreight, StageRun } from '../../model';

/**
 * Returns whether a run belongs to this stay. Freight that returns to a stage
 * gets a new run.
 */
export function isRunOf(run: StageRun, entry: CurrentFreight): boolean {
  return (
    run.stage === entry.stage &&
    run.freight === entry.freight &&
    run.startedAt === entry.since
  );
}

import { CurrentFreight, StageRun } from '../../model';

/**
 * Returns whether a run belongs to this stay. Promoting the same freight again
 * starts a new run.
 *
 * @public
 */
export function isRunOf(run: StageRun, entry: CurrentFreight): boolean {
  return (
    run.stage === entry.stage &&
    run.freight === entry.freight &&
    run.startedAt === entry.since
  );
}

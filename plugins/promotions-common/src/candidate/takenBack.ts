import type { SnapshotIndex } from '../decision/SnapshotIndex';
import type { Promotion } from '../model';
import { newestAsked } from './Selection';

/** Ids of the freight that a policy took the stage back from by the promotion. */
export function takenBackBy(
  index: SnapshotIndex,
  rollback: Promotion,
): string[] {
  const { rollbackOf, freight, stage, createdAt } = rollback;
  if (rollbackOf === undefined) {
    return [];
  }
  if (freight.length === 1) {
    return [rollbackOf];
  }
  const originOf = (id: string) => index.freight(id)?.origin;
  const origins = freight.map(originOf);
  const [brought] = index
    .promotions(stage)
    .filter(
      one =>
        one.phase === 'Succeeded' &&
        one.createdAt <= createdAt &&
        one.freight.includes(rollbackOf),
    )
    .sort(newestAsked);
  return (
    brought?.freight.filter(id => origins.includes(originOf(id))) ?? [
      rollbackOf,
    ]
  );
}

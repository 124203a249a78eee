import type { SnapshotIndex } from '../../decision/SnapshotIndex';
import { cameTogether } from '../../freight/together';
import type { Condition } from '../../model';
import { compareInstants } from '../../time/instant';

/**
 * What is said about one member of a set is about all of it, from the start of
 * its promotion on: before that, the member was there in other company.
 */
export function isAbout(
  index: SnapshotIndex,
  { stage, freight: named, observedAt }: Condition,
  freight: string,
): boolean {
  if (named === undefined || named === freight) {
    return named === freight;
  }
  const { current } = index.snapshot;
  const stay = cameTogether(current, stage, [freight, named])
    ? current.find(one => one.stage === stage && one.freight === freight)
    : undefined;
  const promotion = stay
    ? index.promotions(stage).find(({ id }) => id === stay.promotionId)
    : index
        .inFlight(stage, freight)
        .find(one => one.phase === 'Running' && one.freight.includes(named));
  const since = promotion?.startedAt ?? stay?.since;
  return since !== undefined && compareInstants(observedAt, since) >= 0;
}

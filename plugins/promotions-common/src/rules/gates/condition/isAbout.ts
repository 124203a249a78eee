import type { SnapshotIndex } from '../../lookup/SnapshotIndex';
import { wasPromotedTogether } from '../../../versions/sets';
import type { Condition } from '../../../model';
import { compareInstants } from '../../../lib/time/instant';

/**
 * Whether a condition is about the freight. A report about one member of a set
 * covers the whole set, but only from the start of its promotion: before that,
 * the member ran with other versions.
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
  const stay = wasPromotedTogether(current, stage, [freight, named])
    ? current.find(item => item.stage === stage && item.freight === freight)
    : undefined;
  const promotion = stay
    ? index.promotions(stage).find(({ id }) => id === stay.promotionId)
    : index
        .inFlight(stage, freight)
        .find(item => item.phase === 'Running' && item.freight.includes(named));
  const since = promotion?.startedAt ?? stay?.since;
  return since !== undefined && compareInstants(observedAt, since) >= 0;
}

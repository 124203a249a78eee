import {
  Freight,
  FreightOrder,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  toInstant,
  toMillis,
  freightMadeAt,
  freightOrder,
  latestTime,
  compareRanks,
  Rank,
  rankOf,
  versionRankOf,
  versionNumbers,
  versionsByArtifact,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** Returns the order that an origin declares, or the default for it. */
export function originOrder(origin: Origin | undefined): FreightOrder {
  const { order = 'Auto', subscriptions = [] } = origin ?? {};
  // Also covers freight that was pushed, or stored without `order`.
  const selectsByTime =
    subscriptions.length > 0 &&
    subscriptions.every(({ config }) => config.select === 'newest-build');
  return order === 'Auto' && selectsByTime ? 'BuildTime' : order;
}

/**
 * Places new freight in the order of its origin, by setting `madeAt`: above all
 * freight with a lower version or position, below all with a higher one, and
 * otherwise at its own time. Existing freight never moves, and retracted freight stays last.
 *
 * @param others - the existing freight of the pipeline
 * @param ancestry - by ID, for freight whose rank does not decide: 1 if its commits are ancestors of the new one's, and -1 if they are descendants
 */
export function withMadeAt<T extends Freight>(
  freight: T,
  others: readonly Freight[],
  order: FreightOrder = 'Auto',
  ancestry?: ReadonlyMap<string, number>,
): T {
  if (freight.withdrawn?.retractedBy) {
    return freight;
  }
  const builtAt = freightMadeAt(freight);
  const at = (madeAt: string): T => ({
    ...freight,
    madeAt: madeAt === builtAt ? undefined : madeAt,
  });
  /**
   * Places the freight directly above (1) or below (-1) a neighbour: at the same time if
   * the tie-break puts it on that side, and otherwise one millisecond away.
   */
  const beside = (neighbour: Freight, side: 1 | -1) => {
    const time = neighbour.madeAt ?? freightMadeAt(neighbour);
    return isOnSide(at(time), neighbour, side)
      ? at(time)
      : at(toInstant(toMillis(time) + side));
  };
  const { lower, higher } = neighboursOf(freight, others, order, ancestry);
  let placed = at(
    startsAtArrival(freight, order)
      ? toInstant(toMillis(freight.createdAt))
      : builtAt,
  );
  if (lower && !isOnSide(placed, lower, 1)) {
    placed = beside(lower, 1);
  }
  // If the two bounds contradict each other, this one wins. Otherwise a policy
  // could treat a lower version as newer, and downgrade a stage.
  if (higher && !isOnSide(placed, higher, -1)) {
    placed = beside(higher, -1);
  }
  return placed.madeAt === freight.madeAt ? freight : placed;
}

/** Whether neither a version number nor a position in a branch orders two sets of artifacts. */
export function haveEqualRanks(
  a: Ranked,
  b: Ranked,
  order: FreightOrder,
): boolean {
  return compareRanks(ranksOf(a, order), ranksOf(b, order)) === 0;
}

function isOnSide(freight: Freight, other: Freight, side: 1 | -1): boolean {
  return side > 0
    ? freightOrder(freight) > freightOrder(other)
    : freightOrder(freight) < freightOrder(other);
}

/**
 * Whether freight is placed at its arrival time instead of its build time. This includes
 * commits that are ordered by history: after a force push, the new commits are the newest,
 * whatever their dates.
 */
function startsAtArrival({ artifacts }: Freight, order: FreightOrder): boolean {
  return (
    order === 'Arrival' ||
    (order !== 'BuildTime' &&
      artifacts.some(artifact => artifact.order?.by === 'history'))
  );
}

/** The newest freight with a lower rank, and the oldest with a higher one. */
function neighboursOf(
  freight: Freight,
  others: readonly Freight[],
  order: FreightOrder,
  ancestry: ReadonlyMap<string, number> | undefined,
): { lower?: Freight; higher?: Freight } {
  const ranks = ranksOf(freight, order);
  let lower: Freight | undefined;
  let higher: Freight | undefined;
  for (const other of ranks.length > 0 || ancestry?.size ? others : []) {
    const sign =
      other.origin === freight.origin && !other.withdrawn?.retractedBy
        ? compareRanks(ranks, ranksOf(other, order)) ||
          (ancestry?.get(other.id) ?? 0)
        : 0;
    if (
      (sign > 0 || (sign < 0 && isFixOf(freight, other))) &&
      (!lower || isOnSide(other, lower, 1))
    ) {
      lower = other;
    } else if (sign < 0 && (!higher || isOnSide(other, higher, -1))) {
      higher = other;
    }
  }
  return { lower, higher };
}

/**
 * Whether freight of an alternative origin adds a suffix to the numbers of
 * existing freight. `1.1.0-hotfix.1` then follows `1.1.0`, although it sorts as
 * its pre-release. The suffixes of one origin keep their order.
 */
function isFixOf(freight: Freight, other: Freight): boolean {
  if (freight.via === undefined) {
    return false;
  }
  const [after, before] = [freight, other].map(versionsByArtifact);
  const changes = [...after].flatMap(([artifact, to]) => {
    const from = before.get(artifact);
    return from && from.key !== to.key ? { from, to } : [];
  });
  return (
    changes.length > 0 &&
    changes.every(
      ({ from, to }) =>
        to.isPrerelease &&
        versionNumbers(from).join() === versionNumbers(to).join() &&
        !(from.isPrerelease && other.via === freight.via),
    )
  );
}

type Ranked = Pick<Freight, 'artifacts' | 'createdBy'>;

const RANKS: Record<FreightOrder, (of: Ranked) => Array<Rank | undefined>> = {
  Auto: ({ artifacts }) => artifacts.map(rankOf),
  Version: ({ artifacts }) =>
    artifacts.map(artifact => rankOf(artifact) ?? versionRankOf(artifact)),
  BuildTime: ({ artifacts, createdBy }) =>
    createdBy.startsWith('sender:') || latestTime(artifacts)
      ? []
      : artifacts.map(versionRankOf),
  Arrival: () => [],
};

/** Cached, because each new freight is compared with all existing freight. */
const cache = new WeakMap<Ranked, { order: FreightOrder; ranks: Rank[] }>();

function ranksOf(freight: Ranked, order: FreightOrder): Rank[] {
  let cached = cache.get(freight);
  if (cached?.order !== order) {
    cached = {
      order,
      ranks: RANKS[order](freight).flatMap(rank => rank ?? []),
    };
    cache.set(freight, cached);
  }
  return cached.ranks;
}

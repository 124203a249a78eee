import { AvailabilityStrategy } from '../../model';

/** Absorbs floating-point error, which would round 1.1% of 1,000 up to 12. */
const ROUNDING = 1e-9;

/**
 * Returns how many upstream stages must verify freight.
 *
 * The result is at least one, so a request without upstreams is never met. It
 * exceeds `count` if the strategy cannot be met.
 *
 * @param strategy - The strategy of the stage's request.
 * @param count - The number of upstreams in the request.
 */
export function requiredUpstreams(
  strategy: AvailabilityStrategy,
  count: number,
): number {
  return Math.max(1, countForStrategy(strategy, count));
}

function countForStrategy(
  strategy: AvailabilityStrategy,
  count: number,
): number {
  if (typeof strategy === 'object') {
    return 'quorum' in strategy
      ? strategy.quorum
      : Math.ceil((strategy.percentage * count) / 100 - ROUNDING);
  }
  switch (strategy) {
    case 'Any':
      return 1;
    case 'All':
      return count;
    case 'Majority':
      return Math.floor(count / 2) + 1;
    default:
      throw unknownStrategy(strategy);
  }
}

function unknownStrategy(strategy: never): Error {
  return new Error(`Unknown availability strategy '${strategy}'.`);
}

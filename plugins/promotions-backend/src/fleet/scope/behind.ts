import { FleetStage, Rank } from '../../database/fleet/types';

/** Returns the versions of a stage, with how far they lag what `others` run. */
export function withBehind(
  { current, actual }: FleetStage,
  others: FleetStage[],
) {
  const running = others.flatMap(it => it.actual?.ranks ?? it.current);
  const behind = (own: Rank) =>
    running
      .filter(({ origin }) => origin === own.origin)
      .reduce((max, other) => Math.max(max, own.newer - other.newer), 0);
  return {
    current: current.map(({ newer, ...own }) => ({
      ...own,
      behind: behind({ origin: own.origin, newer }),
    })),
    actual: actual && {
      version: actual.version,
      behind: Math.max(0, ...actual.ranks.map(behind)),
    },
  };
}

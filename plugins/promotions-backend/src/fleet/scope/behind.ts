import { FleetStage, Rank } from '../../database/fleet/types';

/**
 * Returns the versions of a stage, and how far each is behind the serving versions of `others`.
 * So a version that crashes in an earlier stage does not put this one behind.
 */
export function withBehind(
  { current, serving }: FleetStage,
  others: FleetStage[],
) {
  const behind = (own: Rank[]) =>
    Math.max(
      0,
      ...others
        .flatMap(it => it.serving?.ranks ?? it.current)
        .flatMap(other =>
          own
            .filter(it => it.origin === other.origin)
            .map(it => it.newer - other.newer),
        ),
    );
  return {
    current: current.map(({ newer, ...own }) => ({
      ...own,
      behind: behind([{ origin: own.origin, newer }]),
    })),
    serving: serving && {
      version: serving.version,
      behind: behind(serving.ranks),
    },
  };
}

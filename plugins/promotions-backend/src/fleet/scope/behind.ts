import { FleetStage, Rank } from '../../database/fleet/types';

/**
 * Returns the versions of a stage, with how far they lag `others`. The released
 * fields are measured against what was applied there, and `serving` against what serves.
 */
export function withBehind(
  { current, serving, actual }: FleetStage,
  others: FleetStage[],
) {
  const behind = (own: Rank[], field: 'serving' | 'actual') =>
    Math.max(
      0,
      ...others
        .flatMap(it => it[field]?.ranks ?? it.current)
        .flatMap(other =>
          own
            .filter(it => it.origin === other.origin)
            .map(it => it.newer - other.newer),
        ),
    );
  const servingBehind = behind(serving?.ranks ?? current, 'serving');
  const isImplied = !serving && servingBehind === behind(current, 'actual');
  return {
    current: current.map(({ newer, ...own }) => ({
      ...own,
      behind: behind([{ origin: own.origin, newer }], 'actual'),
    })),
    serving: isImplied
      ? undefined
      : {
          version: serving?.version ?? current.map(it => it.version).join(', '),
          behind: servingBehind,
        },
    actual: actual && {
      version: actual.version,
      behind: behind(actual.ranks, 'actual'),
    },
  };
}

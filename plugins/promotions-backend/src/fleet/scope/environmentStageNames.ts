import { RuledStage } from '@promotions/backstage-plugin-promotions-common/internal';

/**
 * Returns the names of these environments and of their stages. The matrix shows
 * a stage with such a name in the environment's column, even if it has none.
 */
export function environmentStageNames(
  environments: string[],
  stages: RuledStage[],
): Set<string> {
  const inside = stages.filter(it =>
    environments.includes(it.environment ?? ''),
  );
  return new Set([...environments, ...inside.map(({ name }) => name)]);
}

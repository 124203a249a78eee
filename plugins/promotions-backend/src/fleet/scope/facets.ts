import { apiLimits } from '@promotions/backstage-plugin-promotions-common';
import { fleetEnvironment } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  Facet,
  FacetValue,
  FleetPipeline,
  FleetStage,
} from '../../database/fleet/types';

/**
 * Normalizes catalog text for comparison, and for storage in any supported
 * database.
 */
export function normalizeText(text: string): string {
  return text
    .toLocaleLowerCase('en-US')
    .slice(0, apiLimits.reference)
    .replace(/[\p{Cc}\p{Cs}]/gu, ' ');
}

export function cellValue(environment: string, state: string): string {
  return `${environment} ${state}`;
}

/** Returns the values of the state filter that match a stage. */
export function statesOf(
  { state, waiting }: Pick<FleetStage, 'state' | 'waiting'>,
  isBehind: boolean,
): string[] {
  return [
    state,
    ...(waiting.length > 0 ? ['waiting'] : []),
    ...(isBehind ? ['behind'] : []),
  ];
}

/** Returns all facet values of a pipeline. May contain duplicates. */
export function facetsOf(pipeline: FleetPipeline): FacetValue[] {
  const { stages, type } = pipeline;
  const running = stages.flatMap(stage => stage.current);
  return [
    ...each('entityRef', [pipeline.entityRef]),
    ...each('owner', pipeline.owners),
    ...each('system', pipeline.systems),
    ...each('domain', pipeline.domains),
    ...each('type', type ? [type] : []),
    ...each('tag', pipeline.tags),
    ...stages.flatMap(stage => {
      const environment = fleetEnvironment(stage);
      // Compare with every other stage, because any of them may be the first
      // that a caller can see.
      const mayBeBehind = stage.current.some(({ origin, newer }) =>
        running.some(other => other.origin === origin && other.newer < newer),
      );
      const states = statesOf(stage, mayBeBehind);
      return [
        ...each('environment', [environment]),
        ...each('state', states),
        ...each(
          'cell',
          states.map(state => cellValue(environment, state)),
        ),
      ];
    }),
  ];
}

function each(facet: Facet, values: string[]): FacetValue[] {
  return values.map(value => [facet, value]);
}

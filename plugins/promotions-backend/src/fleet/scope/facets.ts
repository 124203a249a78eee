import { apiLimits } from '@promotions/backstage-plugin-promotions-common';
import {
  fleetEnvironment,
  matrixStatesOf,
  pipelineStatesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Facet, FacetValue, FleetPipeline } from '../../database/fleet/types';
import { withBehind } from './behind';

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

/** The stored state of a stage that a freeze covers. */
export function freezeValue(freezeId: string): string {
  return `freeze:${freezeId}`;
}

/** Returns all facet values of a pipeline. May contain duplicates. */
export function facetsOf(pipeline: FleetPipeline): FacetValue[] {
  const { stages, type } = pipeline;
  return [
    ...each('entityRef', [pipeline.entityRef]),
    ...each('owner', pipeline.owners),
    ...each('system', pipeline.systems),
    ...each('domain', pipeline.domains),
    ...each('type', type ? [type] : []),
    ...each('tag', pipeline.tags),
    ...each('state', pipelineStatesOf(pipeline)),
    ...stages.flatMap(stage => {
      const environment = fleetEnvironment(stage);
      // Compare with every other stage, because any of them may be the first
      // that a caller can see.
      const states = [
        ...matrixStatesOf({ ...stage, ...withBehind(stage, stages) }),
        ...pipelineStatesOf(pipeline),
        ...(stage.freezes ?? []).map(freezeValue),
      ];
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

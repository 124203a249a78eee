import { parseEntityRef } from '@backstage/catalog-model';
import {
  freightVersion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  healthTypes,
  isControlFlow,
  stageState,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Environments } from '../../outbound/environments/Environments';
import { wholesOf } from '../../permissions/CallerRelations';
import { ownersOf } from '../../permissions/resources';
import { RowSource } from '../../database/fleet/sources';
import {
  FleetPipeline,
  FleetStage,
  Projected,
} from '../../database/fleet/types';
import { comparable, facetsOf } from './facets';

/** Increment when rows, facets or `stageState` change, to rebuild all rows. */
export const PROJECTION_VERSION = 2;

/** Sorts after every entity reference. */
const NONE = '~';

/** Builds a pipeline's fleet row: its display data, sort keys and facets. */
export function project(
  source: RowSource,
  environments: Environments,
): Projected {
  const { id, revision, entityRef, entity, pipeline: document } = source;
  if (source.state === 'Archived') {
    return { id, revision };
  }
  const entityName = parseEntityRef(entityRef).name;
  const stages = document
    ? environments.assign(document, source).pipeline.stages
    : [];
  const type = entity.spec?.type;
  const pipeline: FleetPipeline = {
    id,
    entityRef,
    // Do not fall back to the document's location, which not every user may
    // see.
    name: document?.name ?? entityName,
    title: document?.title,
    entityTitle: entity.metadata?.title,
    owners: ownersOf(entity).map(comparable),
    systems: wholesOf(entity, 'system').map(comparable),
    domains: wholesOf(entity, 'domain').map(comparable),
    type: typeof type === 'string' ? comparable(type) : undefined,
    tags: (entity.metadata?.tags ?? []).map(comparable),
    broken: source.state === 'Broken',
    stages: upstreamFirst(stages).map(stage => projectStage(source, stage)),
  };
  // A System or Domain that has its own pipeline counts as part of itself.
  if (entityRef.startsWith('system:')) {
    pipeline.systems.unshift(entityRef);
  } else if (entityRef.startsWith('domain:')) {
    pipeline.domains.unshift(entityRef);
  }
  const name = comparable(`${entityName} ${pipeline.name}`);
  return {
    id,
    revision,
    listed: {
      pipeline,
      keys: {
        name,
        owner: `${pipeline.owners[0] ?? NONE} ${name}`,
        system: `${pipeline.systems[0] ?? NONE} ${name}`,
      },
      names: [name, pipeline.title ?? '', pipeline.entityTitle ?? '']
        .map(comparable)
        .join('\n'),
      facets: facetsOf(pipeline),
    },
  };
}

function projectStage(source: RowSource, stage: Stage): FleetStage {
  const { name, labels, environment } = stage;
  const here = <T extends { stage: string }>(items: T[]) =>
    items.filter(item => item.stage === name);
  const named = (ids: string[]) =>
    source.freight
      .filter(({ id }) => ids.includes(id))
      .sort((a, b) => a.newer - b.newer)
      .map(one => ({ freight: one.id, version: freightVersion(one) }));
  const current = here(source.current);
  const [promotion] = here(source.running);
  const [state] = stageState({
    controlFlow: isControlFlow(stage),
    healthy: healthTypes(
      stage,
      current.flatMap(({ healthChecks = [] }) => healthChecks),
    ),
    current,
    promotion,
    lastPromotion: here(source.ended)[0],
    run: here(source.runs)[0],
    conditions: here(source.conditions),
    targets: stage.targets.map(target => ({
      ...target,
      state: here(source.targets).find(one => one.target === target.name),
    })),
  });
  return {
    name,
    labels,
    environment,
    state,
    current: current.flatMap(({ freight, origin, since }) =>
      source.freight
        .filter(({ id }) => id === freight)
        .map(one => ({
          freight,
          version: freightVersion(one),
          origin,
          since,
          newer: one.newer,
        })),
    ),
    incoming: named(promotion?.freight ?? []),
    waiting: named(here(source.asked).flatMap(({ freight }) => freight)),
  };
}

/**
 * Sorts stages after their upstream stages, and otherwise keeps their order.
 */
function upstreamFirst(stages: Stage[]): Stage[] {
  const left = new Map(stages.map(stage => [stage.name, stage]));
  const take = (name: string): Stage[] => {
    const stage = left.get(name);
    left.delete(name);
    return stage
      ? [
          ...stage.freight
            .flatMap(({ sources }) => sources.stages)
            .flatMap(take),
          stage,
        ]
      : [];
  };
  return stages.flatMap(({ name }) => take(name));
}

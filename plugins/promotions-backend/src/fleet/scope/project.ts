import { parseEntityRef } from '@backstage/catalog-model';
import {
  Freeze,
  freightVersion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  actualVersionIn,
  healthTypes,
  heldName,
  holdsExactly,
  isControlFlow,
  latestPromotion,
  overwrittenFreight,
  rolledBackBy,
  rulesForEntity,
  stageSituation,
  stageState,
  unhealthyCondition,
  unpromotedInGit,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Environments } from '../../outbound/environments/Environments';
import { partOfRefs } from '../../permissions/CallerRelations';
import { ownersOf } from '../../permissions/resources';
import { RowSource } from '../../database/pipelines/sources';
import {
  FleetPipeline,
  FleetStage,
  Projected,
} from '../../database/fleet/types';
import { normalizeText, facetsOf } from './facets';

/** Increment when rows, facets or `stageState` change, to rebuild all rows. */
export const PROJECTION_VERSION = 11;

/** Sorts after every entity reference. */
const SORT_LAST = '~';

/** The inputs of a row that can change without a new pipeline revision. */
export interface RowRules {
  environments: Environments;
  freezes: Freeze[];
}

/** Builds a pipeline's fleet row: its display data, sort keys and facets. */
export function project(
  source: RowSource,
  { environments, freezes }: RowRules,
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
  const rulesOf = rulesForEntity({ policies: [], freezes, entity });
  const pipeline: FleetPipeline = {
    id,
    entityRef,
    // Do not fall back to the document's location, which not every user may
    // see.
    name: document?.name ?? entityName,
    title: document?.title,
    entityTitle: entity.metadata?.title,
    owners: ownersOf(entity).map(normalizeText),
    systems: partOfRefs(entity, 'system').map(normalizeText),
    domains: partOfRefs(entity, 'domain').map(normalizeText),
    type: typeof type === 'string' ? normalizeText(type) : undefined,
    tags: (entity.metadata?.tags ?? []).map(normalizeText),
    broken: source.state === 'Broken',
    stages: upstreamFirst(stages).map(stage => ({
      ...projectStage(source, stage),
      freezes: rulesOf(stage).freezes.map(freeze => freeze.id),
    })),
  };
  // A System or Domain that has its own pipeline counts as part of itself.
  if (entityRef.startsWith('system:')) {
    pipeline.systems.unshift(entityRef);
  } else if (entityRef.startsWith('domain:')) {
    pipeline.domains.unshift(entityRef);
  }
  const name = normalizeText(`${entityName} ${pipeline.name}`);
  return {
    id,
    revision,
    listed: {
      pipeline,
      keys: {
        name,
        owner: `${pipeline.owners[0] ?? SORT_LAST} ${name}`,
        system: `${pipeline.systems[0] ?? SORT_LAST} ${name}`,
      },
      names: [name, pipeline.title ?? '', pipeline.entityTitle ?? '']
        .map(normalizeText)
        .join('\n'),
      facets: facetsOf(pipeline),
    },
  };
}

function projectStage(source: RowSource, stage: Stage): FleetStage {
  const { name, labels, environment } = stage;
  const inStage = <T extends { stage: string }>(items: T[]) =>
    items.filter(item => item.stage === name);
  const named = (ids: string[]) =>
    source.freight
      .filter(({ id }) => ids.includes(id))
      .sort((a, b) => a.newer - b.newer)
      .map(item => ({ freight: item.id, version: freightVersion(item) }));
  const overwritten = overwrittenFreight(stage, source.current, id =>
    source.freight.find(item => item.id === id),
  );
  const current = inStage(source.current).filter(
    ({ freight }) => !overwritten.includes(freight),
  );
  const [promotion] = inStage(source.running);
  const facts = {
    controlFlow: isControlFlow(stage),
    healthy: healthTypes(
      stage,
      current.flatMap(({ healthChecks = [] }) => healthChecks),
    ),
    current,
    desired: inStage(source.desiredStates),
    promotion,
    queue: inStage(source.stalledRequests),
    lastPromotion: inStage(source.ended)[0],
    run: inStage(source.runs)[0],
    conditions: inStage(source.conditions),
    targets: stage.targets.map(target => ({
      ...target,
      state: inStage(source.targets).find(item => item.target === target.name),
    })),
  };
  const [state] = stageState(facts);
  const situation = stageSituation(facts).name;
  const last = promotion ? undefined : latestPromotion(facts);
  const replaced = last?.phase === 'Succeeded' ? rolledBackBy(last) : [];
  const inGit = unpromotedInGit(facts);
  const actual = actualVersionIn(source, stage);
  const promoted = current.map(({ freight }) => freight);
  const hidesFailingHealth =
    state !== 'unhealthy' &&
    !facts.controlFlow &&
    unhealthyCondition(facts) !== undefined;
  return {
    name,
    labels,
    environment,
    state,
    ...(situation !== state && { situation }),
    rolledBack: replaced.length > 0 || undefined,
    rolledBackFrom:
      named(replaced)
        .map(({ version }) => version)
        .join(', ') || undefined,
    unhealthy: hidesFailingHealth || undefined,
    current: current.flatMap(({ freight, origin, since }) =>
      source.freight
        .filter(({ id }) => id === freight)
        .map(item => ({
          freight,
          version: freightVersion(item),
          origin,
          since,
          colorIndex: item.colorIndex,
          newer: item.newer,
        })),
    ),
    ...(actual &&
      !holdsExactly(actual, promoted) && {
        actual: {
          version: heldName(source, actual),
          ranks: source.freight
            .filter(({ id }) => actual.freight.includes(id))
            .map(({ origin, newer }) => ({ origin, newer })),
        },
      }),
    inGit: inGit && heldName(source, inGit),
    incoming: named(promotion?.freight ?? []),
    waiting: named(inStage(source.asked).flatMap(({ freight }) => freight)),
  };
}

/**
 * Sorts stages after their upstream stages, and otherwise keeps their order.
 */
function upstreamFirst(stages: Stage[]): Stage[] {
  const remaining = new Map(stages.map(stage => [stage.name, stage]));
  const take = (name: string): Stage[] => {
    const stage = remaining.get(name);
    remaining.delete(name);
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

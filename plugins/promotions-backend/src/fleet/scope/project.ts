import { parseEntityRef } from '@backstage/catalog-model';
import {
  Freeze,
  freightVersion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  heldName,
  holdsExactly,
  isLiveRequest,
  matrixFields,
  needsListing,
  rolledBackBy,
  rulesForEntity,
  toServingView,
  unpromotedInGit,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { draftFindings } from '../../planner/findings/stageFindings';
import { stageFacts } from '../../planner/findings/collectFacts';
import { documentErrorsText } from '../../integrations/notifications/texts';
import { Environments } from '../../outbound/environments/Environments';
import { partOfRefs } from '../../permissions/CallerRelations';
import { ownersOf } from '../../permissions/resources';
import {
  FleetPipeline,
  FleetStage,
  Projected,
  RowSource,
} from '../../database/fleet/types';
import { normalizeText, facetsOf } from './facets';
import { createSuggestionProjector } from './suggestion';

/** Increment when rows, facets or findings change, to rebuild all rows. */
export const PROJECTION_VERSION = 23;

/** A list shows one line of a finding's cause. */
const MAX_CAUSE_LENGTH = 200;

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
  document: ProjectedDocument | undefined,
  freezes: Freeze[],
): Projected {
  const { id, revision, entityRef, entity, invalid } = source;
  if (source.state === 'Archived') {
    return { id, revision };
  }
  const entityName = parseEntityRef(entityRef).name;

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
    documentError: invalid && {
      message: documentErrorsText(invalid.errors).slice(0, MAX_CAUSE_LENGTH),
      since: invalid.since,
    },
    stages: (document?.stages ?? []).map(stage => ({
      ...stage,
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

export type ProjectedDocument = Pick<
  FleetPipeline,
  'name' | 'title' | 'stages'
>;

/** @param ranks - the number of newer freight, for the freight that stages hold */
export function projectDocument(
  snapshot: PipelineSnapshot,
  ranks: ReadonlyMap<string, number>,
  now: Date,
): ProjectedDocument {
  const { name, title, stages } = snapshot.pipeline;
  const projectSuggestion = createSuggestionProjector(snapshot, now);
  return {
    name,
    title,
    stages: upstreamFirst(stages).map(stage => ({
      ...projectStage(snapshot, stage, ranks, now),
      ...projectSuggestion(stage),
    })),
  };
}

function projectStage(
  source: PipelineSnapshot,
  stage: Stage,
  ranks: ReadonlyMap<string, number>,
  now: Date,
): FleetStage {
  const { name, labels, environment, formerNames } = stage;
  const named = (ids: string[]) =>
    source.freight
      .filter(({ id }) => ids.includes(id))
      .map(item => ({ freight: item.id, version: freightVersion(item) }));
  const facts = stageFacts(source, stage);
  // The stored findings do not go stale with time: when time alone changes one,
  // a pass changes the pipeline, and the row is rebuilt.
  const findings = draftFindings(facts, now);
  const fields = matrixFields(findings);
  const { promotion, lastSuccess, overwritten } = facts;
  const current = facts.current.filter(
    ({ freight }) => !overwritten.includes(freight),
  );
  const replaced =
    fields.rolledBack && lastSuccess ? rolledBackBy(lastSuccess) : [];
  const inGit = unpromotedInGit(facts);
  const promoted = current.map(({ freight }) => freight);
  const serving = toServingView(facts);
  const suspended = facts.queue
    .filter(it => !isLiveRequest(it))
    .flatMap(({ freight }) => freight);
  const waiting = [
    ...facts.awaitingApproval.filter(id => !suspended.includes(id)),
    ...facts.queue
      .filter(({ request }) => request?.state === 'needsOverride')
      .map(({ freight }) => freight[0]),
  ];
  return {
    name,
    labels,
    environment,
    formerNames,
    ...(stage.external && { external: true }),
    ...(facts.isFinal && { final: true }),
    ...fields,
    findings: findings
      .filter(
        ({ kind, needs, detailOf }, n) =>
          n === 0 || kind === 'paused' || (needs !== 'nobody' && !detailOf),
      )
      .map(({ kind, tone, needs, since, cause }) => ({
        kind,
        tone,
        needs,
        since,
        ...(needsListing({ kind, needs }) && {
          by: cause.by,
          system: cause.system,
          message: cause.message?.slice(0, MAX_CAUSE_LENGTH),
        }),
      })),
    rolledBackFrom:
      named(replaced)
        .map(({ version }) => version)
        .join(', ') || undefined,
    current: current.flatMap(({ freight, origin, since }) =>
      source.freight
        .filter(({ id }) => id === freight)
        .map(item => ({
          freight,
          version: freightVersion(item),
          origin,
          since,
          colorIndex: item.colorIndex,
          newer: ranks.get(freight) ?? 0,
        })),
    ),
    ...(serving &&
      !holdsExactly(serving, promoted) && {
        serving: {
          version: heldName(source, serving),
          ranks: source.freight
            .filter(({ id }) => serving.freight.includes(id))
            .map(({ id, origin }) => ({ origin, newer: ranks.get(id) ?? 0 })),
        },
      }),
    inGit: inGit && heldName(source, inGit),
    incoming: named(promotion?.freight ?? []),
    waiting: named(waiting),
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

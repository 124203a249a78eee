import { parseEntityRef } from '@backstage/catalog-model';
import {
  Freeze,
  freightVersion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  actualVersionIn,
  draftFindings,
  FactSource,
  heldName,
  holdsExactly,
  isLiveRequest,
  matrixFields,
  needsListing,
  rolledBackBy,
  rulesForEntity,
  stageFacts,
  stagesWithSuggestion,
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

/** Increment when rows, facets or findings change, to rebuild all rows. */
export const PROJECTION_VERSION = 16;

/** A list shows one line of a finding's cause. */
const MAX_CAUSE_LENGTH = 200;

/** Sorts after every entity reference. */
const SORT_LAST = '~';

/** The inputs of a row that can change without a new pipeline revision. */
export interface RowRules {
  environments: Environments;
  freezes: Freeze[];
  releases?: FactSource['releaseDefaults'];
}

/** Builds a pipeline's fleet row: its display data, sort keys and facets. */
export function project(
  source: RowSource,
  { environments, freezes, releases }: RowRules,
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
      ...projectStage(
        {
          ...source,
          pipeline: { ...document!, stages },
          releaseDefaults: releases,
        },
        stage,
      ),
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

function projectStage(
  source: RowSource & FactSource,
  stage: Stage,
): FleetStage {
  const { name, labels, environment, formerNames } = stage;
  const named = (ids: string[]) =>
    source.freight
      .filter(({ id }) => ids.includes(id))
      .sort((a, b) => a.newer - b.newer)
      .map(item => ({ freight: item.id, version: freightVersion(item) }));
  const facts = stageFacts(source, stage);
  // A pass changes the pipeline when time alone changes a finding.
  const findings = draftFindings(facts, source.updatedAt);
  const fields = matrixFields(findings);
  const { promotion, lastSuccess, overwritten } = facts;
  const current = facts.current.filter(
    ({ freight }) => !overwritten.includes(freight),
  );
  const replaced =
    fields.rolledBack && lastSuccess ? rolledBackBy(lastSuccess) : [];
  const inGit = unpromotedInGit(facts);
  const actual = actualVersionIn(source, stage);
  const promoted = current.map(({ freight }) => freight);
  const suspended = facts.queue
    .filter(it => !isLiveRequest(it))
    .flatMap(({ freight }) => freight);
  const waiting = [
    ...facts.awaitingApproval.filter(id => !suspended.includes(id)),
    ...facts.queue
      .filter(({ request }) => request?.state === 'needsOverride')
      .map(({ freight }) => freight[0]),
  ];
  // The arrow would lead to a version that is already requested, or refused.
  const hasApprovalWait = source.waits.some(
    it => it.stage === name && it.kind === 'approval',
  );
  return {
    name,
    labels,
    environment,
    formerNames,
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
    stagesWithSuggestion: hasApprovalWait
      ? []
      : stagesWithSuggestion(source, stage),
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

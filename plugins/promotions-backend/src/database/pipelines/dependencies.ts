import {
  artifactVersion,
  DependencyGate,
  HeldVersions,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import {
  DependencyState,
  GENERATED_REF,
  Landing,
  replacedIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { selectGeneratedMark } from '../tables/generatedMark';
import { readExternalRelease } from './externalDependencies';
import { readVersionRecords } from './versionRecords';
import { HAS_RENAMED_STAGE } from './stageRenames';
import { keyIn } from '../sql/dialect';
import { FreightRow, toFreight } from '../freight/freight';
import { compact, fromJson, Millis, toIso } from '../sql/rows';

interface Relation {
  type: string;
  targetRef: string;
}

interface StageRow {
  pipeline_id: string;
  name: string;
  entity_ref: string;
  stage: string;
  running: boolean | number;
  last_id: string | null;
  /** When another tool last released a version to the stage. */
  external_since: Millis | null;
}

interface LastRow {
  id: string;
  pipeline_id: string;
  freight: string;
  phase: NonNullable<DependencyState['last']>['phase'];
  finished_at: Millis;
  stage: string;
  outside_rollback: string | null;
  landing: string | null;
  deployed: boolean | number;
}

/**
 * Reads the input of dependency gates: the named stages in the pipelines of
 * related entities. Uses at most three queries, unless one was rolled back by
 * hand or deployed by another tool.
 */
export async function readDependencies(
  tx: Knex,
  entity: Record<string, unknown>,
  gates: DependencyGate[],
): Promise<DependencyState[]> {
  const dependencies = listDependencies(entity, gates);
  if (dependencies.length === 0) {
    return [];
  }
  const stages = await readStages(tx, dependencies);
  const last = await readLast(
    tx,
    stages.flatMap(row => row.last_id ?? []),
  );
  const stateOf = async (relation: string, row: StageRow) => {
    const state: DependencyState = compact({
      relation,
      entityRef: row.entity_ref,
      pipelineId: row.pipeline_id,
      pipelineName: row.name,
      stage: row.stage,
      running: Boolean(row.running),
      last: row.last_id === null ? undefined : last.get(row.last_id),
    });
    const { external_since: since } = row;
    return since &&
      !state.running &&
      toIso(since) > (state.last?.finishedAt ?? '')
      ? { ...state, ...(await readExternalRelease(tx, state, since)) }
      : state;
  };
  const states: DependencyState[] = [];
  for (const { relation, entityRef, stage } of dependencies) {
    for (const row of stages) {
      if (row.entity_ref === entityRef && row.stage === stage) {
        states.push(await stateOf(relation, row));
      }
    }
  }
  return states;
}

/**
 * Reads the pipelines of related entities that should have a gate's stage, but
 * do not. Uses one query per stage name.
 *
 * @param found - the result of {@link readDependencies}
 */
export async function readMissingDependencies(
  tx: Knex,
  entity: Record<string, unknown>,
  gates: DependencyGate[],
  found: DependencyState[],
): Promise<DependencyState[]> {
  const dependencies = listDependencies(entity, gates);
  const states: DependencyState[] = [];
  for (const stage of unique(dependencies.map(item => item.stage))) {
    const wanted = dependencies.filter(item => item.stage === stage);
    const rows = await tx('pipelines as p')
      .where(keyIn(tx, 'entity_ref', unique(wanted.map(a => a.entityRef))))
      .whereNull('replaced_by')
      .whereNot('ref', GENERATED_REF)
      .where(any =>
        any
          .whereRaw(`archived_at is null and not ${isDeclared(tx)}`)
          .orWhereExists(
            tx('promotions').whereRaw('pipeline_id = p.id').where({ stage }),
          ),
      )
      .select('id', 'name', 'entity_ref')
      .select(tx.raw(`not ${isDeclared(tx)} as lacks_document`));
    rows.push(
      ...(await readRenamed(
        tx,
        wanted.map(a => a.entityRef),
        stage,
      )),
    );
    for (const item of wanted) {
      const hasStage = found.some(
        state => state.entityRef === item.entityRef && state.stage === stage,
      );
      for (const row of rows.filter(r => r.entity_ref === item.entityRef)) {
        const missing = row.lacks_document ? 'NoDocument' : 'Removed';
        // The stage may have moved to another pipeline of the entity.
        if (missing === 'NoDocument' || !hasStage) {
          const pipeline = { pipelineId: row.id, pipelineName: row.name };
          states.push({ ...item, ...pipeline, running: false, missing });
        }
      }
    }
  }
  return states;
}

/** SQL condition. A generated document counts as none, because anybody can cause one. */
function isDeclared(tx: Knex): string {
  return `(p.document is not null and ${selectGeneratedMark(tx)} is null)`;
}

/** The promotions of a renamed stage have its new name. */
async function readRenamed(tx: Knex, entityRefs: string[], stage: string) {
  const rows = await tx('pipelines as p')
    .where(keyIn(tx, 'entity_ref', unique(entityRefs)))
    .whereNull('replaced_by')
    .whereRaw(HAS_RENAMED_STAGE)
    .whereRaw(isDeclared(tx))
    .select('id', 'name', 'entity_ref', 'document');
  return rows.filter(({ document }) =>
    fromJson<Pipeline>(document).stages.some(it =>
      it.formerNames?.includes(stage),
    ),
  );
}

/** Returns the distinct combinations of relation, entity and stage. */
export function listDependencies(
  entity: Record<string, unknown>,
  gates: DependencyGate[],
) {
  const relations = Array.isArray(entity.relations)
    ? (entity.relations as Relation[])
    : [];
  const dependencies = gates.flatMap(gate =>
    relations
      .filter(({ type }) => type === gate.relation)
      .map(({ targetRef }) => ({
        relation: gate.relation,
        entityRef: targetRef,
        stage: gate.stage,
      })),
  );
  return [
    ...new Map(
      dependencies.map(item => [
        JSON.stringify([item.relation, item.entityRef, item.stage]),
        item,
      ]),
    ).values(),
  ];
}

/**
 * Reads the stages, each with whether a promotion is running and which finished
 * last. Orders by finish time, because the first request may have waited
 * longest. Ignores promotions that were aborted before they started.
 */
async function readStages(
  tx: Knex,
  dependencies: Array<{ entityRef: string; stage: string }>,
): Promise<StageRow[]> {
  const ofStage = (alias: string, table = 'promotions') =>
    tx(`${table} as ${alias}`).whereRaw(
      '??.pipeline_id = p.id and ??.stage = s.stage',
      [alias, alias],
    );
  const rows = await tx('pipelines as p')
    .join('pipeline_stages as s', 's.pipeline_id', 'p.id')
    .whereNull('p.archived_at')
    .whereRaw(isDeclared(tx))
    .where(
      keyIn(tx, 'p.entity_ref', unique(dependencies.map(a => a.entityRef))),
    )
    .where(keyIn(tx, 's.stage', unique(dependencies.map(a => a.stage))))
    .select<StageRow[]>(
      { pipeline_id: 'p.id' },
      'p.name',
      'p.entity_ref',
      's.stage',
      ofStage('r')
        .whereRaw("r.phase = 'Running'")
        .select(tx.raw('count(*) > 0'))
        .as('running'),
      ofStage('e')
        .whereNotNull('e.finished_at')
        .whereRaw("(e.phase <> 'Aborted' or e.started_at is not null)")
        .orderBy([
          { column: 'e.finished_at', order: 'desc' },
          { column: 'e.id', order: 'desc' },
        ])
        .limit(1)
        .select('e.id')
        .as('last_id'),
      ofStage('x', 'stays')
        .whereNotNull('x.external')
        .select(tx.raw('max(x.since)'))
        .as('external_since'),
    );
  const order = (row: StageRow) =>
    JSON.stringify([row.name, row.pipeline_id, row.stage]);
  return rows.sort((a, b) => (order(a) < order(b) ? -1 : 1));
}

async function readLast(
  tx: Knex,
  ids: string[],
): Promise<Map<string, DependencyState['last']>> {
  if (ids.length === 0) {
    return new Map();
  }
  const rows: LastRow[] = await tx('promotions')
    .where(keyIn(tx, 'id', ids))
    .select('id', 'pipeline_id', 'freight', 'phase', 'finished_at')
    .select('stage', 'outside_rollback', 'landing')
    .select(
      tx('stage_runs as r')
        .whereRaw(
          'r.pipeline_id = promotions.pipeline_id and r.stage = promotions.stage',
        )
        .whereRaw("r.promotion_id = promotions.id and r.deploy = 'Succeeded'")
        .select(tx.raw('count(*) > 0'))
        .as('deployed'),
    );
  const reverted = rows.flatMap(it =>
    it.outside_rollback ? it.pipeline_id : [],
  );
  const sources =
    reverted.length > 0 ? await readVersionRecords(tx, reverted) : [];
  const heldAfter = (row: LastRow): HeldVersions => {
    const freight = fromJson<string[]>(row.freight);
    const source = sources.find(({ id }) => id === row.pipeline_id);
    return source ? replacedIn(source, row.stage, freight) : { freight };
  };
  const held = rows.map(heldAfter);
  const freightRows = await tx<FreightRow>('freight')
    .where(keyIn(tx, 'pipeline_id', unique(rows.map(row => row.pipeline_id))))
    .where(keyIn(tx, 'id', unique(held.flatMap(it => it.freight))))
    .select('*');
  const freightByKey = new Map(
    freightRows.map(row => [keyOf(row.pipeline_id, row.id), toFreight(row)]),
  );
  return new Map(
    rows.map((row, index) => {
      const freight = held[index].freight.flatMap(
        id => freightByKey.get(keyOf(row.pipeline_id, id)) ?? [],
      );
      return [
        row.id,
        {
          promotionId: row.id,
          phase: resolvePhase(row),
          finishedAt: toIso(row.finished_at),
          alias: freight.map(({ alias }) => alias).join(', '),
          versions: freight
            .flatMap(f => f.artifacts.map(artifactVersion))
            .concat(held[index].value ?? []),
        },
      ];
    }),
  );
}

/**
 * Returns the phase that dependency gates see. The steps can succeed while the rollout is still
 * unhealthy, and leave it to the health check. That counts as failed until the rollout recovers.
 */
function resolvePhase({ phase, landing, deployed }: LastRow) {
  const isOpen = landing && fromJson<Landing>(landing).rollout && !deployed;
  return phase === 'Succeeded' && isOpen ? 'Failed' : phase;
}

function keyOf(pipelineId: string, id: string): string {
  return JSON.stringify([pipelineId, id]);
}

function unique(values: string[]): string[] {
  return [...new Set(values)];
}

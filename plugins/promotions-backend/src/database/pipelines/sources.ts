import { Entity } from '@backstage/catalog-model';
import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { rolledBackBy } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { keyIn, tableOfRows } from '../sql/dialect';
import { fromJson, fromOptionalJson } from '../sql/rows';
import { toCurrent } from '../stageRuns/stays';
import { TABLES } from '../tables';
import { freight } from '../tables/freight';
import { promotions } from '../tables/promotions';
import { Row } from '../tables/Table';
import { PipelineRow } from '../tables/pipelines';

/** The pipeline data that a fleet row is built from. */
export type RowSource = Awaited<ReturnType<typeof readSources>>[number];

/** Decisions are large, and no state depends on them. */
const PROMOTION_COLUMNS = promotions.columns.filter(
  name => name !== 'decision',
);

/**
 * Uses a fixed number of queries for any number of pipelines.
 *
 * @param extra - pipeline and freight IDs to read even if no record names them
 */
export async function readSources(
  tx: Knex,
  ids: string[],
  extra: string[][] = [],
) {
  const of = (table: string) => tx(table).where(keyIn(tx, 'pipeline_id', ids));
  const latest = (table: string, instant: string) =>
    tx(table).whereIn(
      'id',
      of('pipeline_stages as s').select(
        tx(`${table} as t`)
          .whereRaw('t.pipeline_id = s.pipeline_id and t.stage = s.stage')
          .whereNotNull(`t.${instant}`)
          .orderBy(`t.${instant}`, 'desc')
          .orderBy('t.id', 'desc')
          .limit(1)
          .select('t.id')
          .as('id'),
      ),
    );
  const rows = await tx<PipelineRow>('pipelines')
    .where(keyIn(tx, 'id', ids))
    .orderBy('id')
    .select('id', 'entity_ref', 'revision', 'state', 'document', 'entity');
  const stays = byPipeline(await of('stays').whereRaw('is_current'));
  const conditions = byPipeline(await of('conditions'));
  const targets = byPipeline(await of('target_states'));
  const desired = byPipeline(await of('desired_states'));
  const waits = byPipeline(await of('waits'));
  const runs = byPipeline(await latest('stage_runs', 'started_at'));
  const running = byPipeline(
    await of('promotions')
      .whereRaw("phase = 'Running'")
      .select(PROMOTION_COLUMNS),
  );
  const stalled = byPipeline(
    await of('promotions')
      .whereRaw("phase = 'Pending' and problem is not null")
      .select(PROMOTION_COLUMNS),
  );
  const ended = byPipeline(
    await latest('promotions', 'finished_at').select(PROMOTION_COLUMNS),
  );
  const sources = rows.map(({ id, ...row }) => ({
    id,
    entityRef: row.entity_ref,
    revision: row.revision,
    state: row.state,
    pipeline: fromOptionalJson<Pipeline>(row.document),
    entity: fromJson<Partial<Entity>>(row.entity),
    current: toCurrent(stays(id)),
    conditions: TABLES.conditions.fromRows(conditions(id)),
    targets: TABLES.targets.fromRows(targets(id)),
    desiredStates: TABLES.desiredStates.fromRows(desired(id)),
    asked: TABLES.waits
      .fromRows(waits(id))
      .filter(({ kind }) => kind === 'approval'),
    runs: TABLES.runs.fromRows(runs(id)),
    running: promotions.fromRows(running(id)),
    stalledRequests: promotions.fromRows(stalled(id)),
    ended: promotions.fromRows(ended(id)),
  }));
  const named = sources.flatMap(source => {
    const all = [
      ...source.current,
      ...source.asked,
      ...source.running,
      ...source.desiredStates,
    ].flatMap(item => item.freight);
    const reported = source.targets
      .flatMap(state => [state, ...(state.reports ?? [])])
      .flatMap(report => report.running ?? report.freight ?? []);
    const replaced = source.ended.flatMap(rolledBackBy);
    const wanted = extra.flatMap(([id, item]) =>
      id === source.id ? item : [],
    );
    return [...new Set([...all, ...reported, ...replaced, ...wanted])].map(
      id => [source.id, id],
    );
  });
  const found = byPipeline(await readFreight(tx, named));
  return sources.map(source => ({
    ...source,
    freight: found(source.id).map(row => ({
      ...freight.fromRow(row),
      newer: Number(row.newer),
    })),
  }));
}

/**
 * Reads freight, each with the number of newer freight from the same origin
 * that is not withdrawn.
 */
async function readFreight(tx: Knex, named: string[][]): Promise<Row[]> {
  return tx
    .from(tableOfRows(tx, 'named', ['pipeline', 'freight'], named))
    .joinRaw('cross join freight as f')
    .whereRaw('f.pipeline_id = named.pipeline and f.id = named.freight')
    .select(
      'f.*',
      tx('freight as n')
        .whereRaw('n.pipeline_id = f.pipeline_id and n.origin = f.origin')
        .whereRaw('(n.sort_key, n.id) > (f.sort_key, f.id)')
        .whereNull('n.withdrawn')
        .count()
        .as('newer'),
    );
}

function byPipeline(rows: Row[]): (id: string) => Row[] {
  const groups = new Map<unknown, Row[]>();
  for (const row of rows) {
    const group = groups.get(row.pipeline_id) ?? [];
    groups.set(row.pipeline_id, group);
    group.push(row);
  }
  return id => groups.get(id) ?? [];
}

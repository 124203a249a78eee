import { Entity } from '@backstage/catalog-model';
import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import {
  allReports,
  rolledBackBy,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { runInSlices } from '../../lib/timeSlices';
import { readStatusRows, toWithStatus } from '../freight/freightStatus';
import { keyIn, tableOfRows } from '../sql/dialect';
import { fromJson } from '../sql/rows';
import { toCurrent } from '../stageRuns/stays';
import { TABLES } from '../tables';
import { freight } from '../tables/freight';
import {
  ATTEMPTED,
  IN_FLIGHT,
  INTERRUPTED,
  promotions,
  SUCCEEDED,
} from '../tables/promotions';
import { Row } from '../tables/Table';
import { PipelineRow } from '../tables/pipelines';
import { readOriginNotes } from './originNotes';

/** The pipeline data that a fleet row is built from. */
export type RowSource = Awaited<ReturnType<typeof readSources>>[number];

/** Number of each origin's newest freight that a row considers for promotion. */
const MAX_CANDIDATES = 10;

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
  const lastToEnd = (which: string) =>
    of('pipeline_stages as s').select(
      tx('promotions as p')
        .whereRaw('p.pipeline_id = s.pipeline_id and p.stage = s.stage')
        .whereRaw(`p.finished_at is not null and ${which}`)
        .orderByRaw('p.finished_at desc, p.id desc')
        .limit(1)
        .select('p.id')
        .as('id'),
    );
  const rows = await tx<PipelineRow>('pipelines')
    .where(keyIn(tx, 'id', ids))
    .orderBy('id')
    .select(
      'id',
      'entity_ref',
      'revision',
      'state',
      'document',
      'entity',
      'updated_at',
    );
  const stays = byPipeline(await of('stays').whereRaw('is_current'));
  const conditions = byPipeline(await of('conditions'));
  const targets = byPipeline(await of('target_states'));
  const desired = byPipeline(await of('desired_states'));
  const waits = byPipeline(await of('waits'));
  const holds = byPipeline(await of('holds'));
  const runs = byPipeline(
    await tx('stays as s')
      .joinRaw(
        'join stage_runs as r on r.pipeline_id = s.pipeline_id and r.stage = s.stage and r.started_at = s.since and r.freight_id = s.freight_id',
      )
      .where(keyIn(tx, 's.pipeline_id', ids))
      .whereRaw('s.is_current')
      .select('r.*'),
  );
  const relevant = byPipeline(
    await tx('promotions')
      .whereIn(
        'id',
        tx.union([
          of('promotions').whereRaw(IN_FLIGHT).select('id'),
          ...[ATTEMPTED, INTERRUPTED, SUCCEEDED].map(lastToEnd),
        ]),
      )
      .select(PROMOTION_COLUMNS),
  );
  const documents = new Map(
    rows.flatMap(({ id, document }) =>
      document ? [[id, fromJson<Pipeline>(document)] as const] : [],
    ),
  );
  const originNotes = await readOriginNotes(tx, documents);
  const sources = rows.map(({ id, ...row }) => ({
    id,
    entityRef: row.entity_ref,
    revision: row.revision,
    updatedAt: new Date(Number(row.updated_at)),
    state: row.state,
    pipeline: documents.get(id),
    originNotes: originNotes.get(id),
    entity: fromJson<Partial<Entity>>(row.entity),
    current: toCurrent(stays(id)),
    conditions: TABLES.conditions.fromRows(conditions(id)),
    targets: TABLES.targets.fromRows(targets(id)),
    desiredStates: TABLES.desiredStates.fromRows(desired(id)),
    waits: TABLES.waits
      .fromRows(waits(id))
      .filter(({ kind }) => kind === 'approval'),
    holds: TABLES.holds.fromRows(holds(id)),
    runs: TABLES.runs.fromRows(runs(id)),
    promotions: promotions.fromRows(relevant(id)),
  }));
  const named = sources.flatMap(source => {
    const all = [
      ...source.current,
      ...source.waits,
      ...source.promotions.filter(({ phase }) => phase === 'Running'),
      ...source.desiredStates,
    ].flatMap(item => item.freight);
    const reported = source.targets
      .flatMap(allReports)
      .flatMap(report => report.running ?? report.freight ?? []);
    const replaced = source.promotions.flatMap(rolledBackBy);
    const wanted = extra.flatMap(([id, item]) =>
      id === source.id ? item : [],
    );
    return [...new Set([...all, ...reported, ...replaced, ...wanted])].map(
      id => [source.id, id],
    );
  });
  const newest = await readNewest(tx, ids);
  const keys = new Map([...named, ...newest].map(key => [key.join(), key]));
  const freightRows = await readFreight(tx, [...keys.values()]);
  const found = byPipeline(freightRows);
  const status = Object.entries(
    await readStatusRows(
      tx,
      ids,
      freightRows.map(row => String(row.id)),
    ),
  ).map(([name, all]) => [name, byPipeline(all)] as const);
  return Promise.all(
    sources.map(async source => {
      const items = found(source.id).map(row => ({
        ...freight.fromRow(row),
        newer: Number(row.newer),
      }));
      const own = status.map(([name, rowsOf]) => [name, rowsOf(source.id)]);
      return {
        ...source,
        freight: await runInSlices(
          toWithStatus(items, Object.fromEntries(own)),
        ),
      };
    }),
  );
}

/** Reads the keys of the newest freight of each origin that a stage runs. */
async function readNewest(tx: Knex, ids: string[]): Promise<string[][]> {
  const origins = tx('stays')
    .where(keyIn(tx, 'pipeline_id', ids))
    .whereRaw('is_current')
    .distinct('pipeline_id', 'origin');
  const oldest = tx('freight as n')
    .whereRaw('n.pipeline_id = o.pipeline_id and n.origin = o.origin')
    .orderBy('n.sort_key', 'desc')
    .limit(1)
    .offset(MAX_CANDIDATES - 1)
    .select('n.sort_key');
  const rows: Row[] = await tx
    .from(origins.as('o'))
    .joinRaw('cross join freight as f')
    .whereRaw('f.pipeline_id = o.pipeline_id and f.origin = o.origin')
    .whereRaw("f.sort_key >= coalesce(?, '')", [oldest])
    .select('f.pipeline_id', 'f.id');
  return rows.map(row => [String(row.pipeline_id), String(row.id)]);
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

import { Knex } from 'knex';
import { Database } from '../database';
import { isPostgres, keyIn, tableOfRows } from '../sql/dialect';
import { fromJson, fromOptionalJson, toJson } from '../sql/rows';

import { Projected, RowSource } from './types';

/** Number of pipelines read and written per batch. */
const BATCH_SIZE = 100;

const FACET_COLUMNS = ['pipeline_id', 'facet', 'value'];

/** Fixed-length hashes of the rules that a row was built with. */
export interface Basis {
  /** Covers the projection version and the environments. */
  core: string;
  freezes: string;
}

/** Finds and rewrites stale rows of the fleet projection. */
export class ProjectionStore {
  constructor(private readonly database: Database) {}

  /** Yields the IDs of pipelines that changed since their rows were built. */
  changed(): AsyncGenerator<string[]> {
    return this.#batches('id', tx =>
      tx('pipelines').whereRaw('projected < revision'),
    );
  }

  /** Returns the most significant part of the basis that any row differs in. */
  async outdatedPart(basis: Basis): Promise<keyof Basis | undefined> {
    const [ends] = await this.database.single<
      Array<Record<string, string | null>>
    >(async tx =>
      tx.select(
        tx('fleet_rows').min('basis').as('least'),
        tx('fleet_rows').max('basis').as('most'),
      ),
    );
    const stored = Object.values(ends).flatMap(end => end ?? []);
    if (stored.some(end => !end.startsWith(basis.core))) {
      return 'core';
    }
    return stored.some(end => end !== toColumn(basis)) ? 'freezes' : undefined;
  }

  /**
   * Yields the IDs of rows with a different `core`, or of rows that differ only
   * in `freezes`.
   */
  outdated(basis: Basis, part: keyof Basis): AsyncGenerator<string[]> {
    return this.#batches('pipeline_id', tx =>
      tx('fleet_rows')
        .whereNot({ basis: toColumn(basis) })
        .whereRaw(
          `substr(basis, 1, ${basis.core.length}) ${
            part === 'core' ? '<>' : '='
          } ?`,
          [basis.core],
        ),
    );
  }

  /** Reads the identity of pipelines, sorted by ID, with their stored rows. */
  async read(ids: string[]): Promise<RowSource[]> {
    const rows = await this.database.single(async tx =>
      tx('pipelines as p')
        .leftJoin('fleet_rows as r', {
          'r.pipeline_id': 'p.id',
          'r.revision': 'p.revision',
        })
        .where(keyIn(tx, 'p.id', ids))
        .orderBy('p.id')
        .select(
          'p.id',
          'p.entity_ref',
          'p.revision',
          'p.state',
          'p.entity',
          'p.updated_at',
          'p.document_errors',
          'r.content',
          tx.raw(
            `case when p.state = 'Broken' then (
              select max(t.at) from timeline t
              where t.pipeline_id = p.id and t.kind = 'document.broken'
            ) end as broken_at`,
          ),
        ),
    );
    return rows.map(({ id, revision, state, ...row }) => ({
      id,
      revision,
      state,
      entityRef: row.entity_ref,
      entity: fromJson(row.entity),
      invalid:
        state === 'Broken'
          ? {
              errors: fromJson(row.document_errors),
              since: row.broken_at
                ? new Date(Number(row.broken_at)).toISOString()
                : undefined,
            }
          : undefined,
      updatedAt: new Date(Number(row.updated_at)),
      stored: fromOptionalJson(row.content),
    }));
  }

  /**
   * Counts, for each freight, the newer freight of its origin that is not withdrawn.
   *
   * @returns the counts by pipeline and freight
   */
  async countNewer(
    freight: Array<[pipelineId: string, id: string]>,
  ): Promise<Map<string, Map<string, number>>> {
    const rows: Array<{ pipeline_id: string; id: string; newer: unknown }> =
      await this.database.single(async tx =>
        tx
          .from(tableOfRows(tx, 'held', ['pipeline_id', 'id'], freight))
          .join('freight as f', {
            'f.pipeline_id': 'held.pipeline_id',
            'f.id': 'held.id',
          })
          .select(
            'f.pipeline_id',
            'f.id',
            tx('freight as n')
              .whereRaw('n.pipeline_id = f.pipeline_id and n.origin = f.origin')
              .whereRaw('(n.sort_key, n.id) > (f.sort_key, f.id)')
              .whereNull('n.withdrawn')
              .count()
              .as('newer'),
          ),
      );
    const counts = new Map<string, Map<string, number>>();
    for (const { pipeline_id: pipelineId, id, newer } of rows) {
      const own = counts.get(pipelineId) ?? new Map<string, number>();
      counts.set(pipelineId, own.set(id, Number(newer)));
    }
    return counts;
  }

  /**
   * Never overwrites a later revision, which another replica may have written.
   *
   * @param all - sorted by ID, which is the lock order
   */
  async save(all: Projected[], basis: Basis): Promise<void> {
    if (all.length === 0) {
      return;
    }
    await this.database.write(async tx => {
      const written = await saveRows(tx, all, toColumn(basis));
      await saveFacets(
        tx,
        all.filter(({ id }) => written.has(id)),
      );
    });
    // A separate statement, so that a stalled replica holds no pipeline lock.
    await this.database.single(tx =>
      markProjected(
        tx,
        all.map(({ id }) => id),
      ),
    );
  }

  async *#batches(id: string, rows: (tx: Knex) => Knex.QueryBuilder) {
    const next = (after: string) =>
      this.database.single<string[]>(async tx =>
        rows(tx).where(id, '>', after).orderBy(id).limit(BATCH_SIZE).pluck(id),
      );
    let ids = await next('');
    while (ids.length > 0) {
      yield ids;
      ids = ids.length < BATCH_SIZE ? [] : await next(ids[BATCH_SIZE - 1]);
    }
  }
}

function toColumn({ core, freezes }: Basis): string {
  return core + freezes;
}

async function saveRows(tx: Knex, all: Projected[], basis: string) {
  const written: Array<{ pipeline_id: string }> = await tx('fleet_rows')
    .insert(
      all.map(({ id, revision, listed }) => ({
        pipeline_id: id,
        revision,
        basis,
        by_name: listed?.keys.name ?? null,
        by_owner: listed?.keys.owner ?? null,
        by_system: listed?.keys.system ?? null,
        names: listed?.names ?? null,
        content: listed ? toJson(listed.pipeline) : null,
      })),
    )
    .onConflict('pipeline_id')
    .merge()
    .whereRaw('fleet_rows.revision <= excluded.revision')
    .returning('pipeline_id');
  return new Set(written.map(row => row.pipeline_id));
}

/** Writes only the difference, since most facets are unchanged. */
async function saveFacets(tx: Knex, all: Projected[]): Promise<void> {
  const stored = await tx<Record<string, string>>('fleet_facets').where(
    keyIn(
      tx,
      'pipeline_id',
      all.map(({ id }) => id),
    ),
  );
  const before = stored.map(row => FACET_COLUMNS.map(name => row[name]));
  const after = all.flatMap(({ id, listed }) =>
    (listed?.facets ?? []).map(facet => [id, ...facet]),
  );
  const change = async (sql: string, rows: string[][]) => {
    if (rows.length > 0) {
      await tx.raw(sql, [tableOfRows(tx, 'changed', FACET_COLUMNS, rows)]);
    }
  };
  await change(
    'delete from fleet_facets where (pipeline_id, facet, value) in (select * from ?)',
    without(before, after),
  );
  await change(
    'insert into fleet_facets (pipeline_id, facet, value) select * from ?',
    without(after, before),
  );
}

function without(rows: string[][], others: string[][]): string[][] {
  const remaining = new Map(rows.map(row => [row.join(' '), row]));
  others.forEach(row => remaining.delete(row.join(' ')));
  return [...remaining.values()];
}

/** Skips pipelines that the engine has locked; the next run picks them up. */
async function markProjected(tx: Knex, ids: string[]): Promise<void> {
  const unlocked = tx('pipelines')
    .where(keyIn(tx, 'id', ids))
    .select('id');
  await tx('pipelines')
    .where(keyIn(tx, 'id', ids))
    .whereIn(
      'id',
      isPostgres(tx) ? unlocked.forNoKeyUpdate().skipLocked() : unlocked,
    )
    .update({
      projected: tx('fleet_rows')
        .whereRaw('pipeline_id = pipelines.id')
        .select('revision'),
    });
}

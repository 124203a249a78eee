import { Knex } from 'knex';
import { Stored } from '../identityMatching/matchPipelines';
import { Millis } from '../sql/rows';
import { RESTRICTION_TABLES } from '../tables';
import { PipelineRow } from '../tables/pipelines';

export const RESTRICTIONS = RESTRICTION_TABLES.map(({ name }) => name);

/** SQLite returns booleans as numbers. */
export type Flag = boolean | number;

export const STORED_COLUMNS = [
  'id',
  'ref',
  'name',
  'archived_at',
  'in_force_since',
] as const;

export function toStored(
  row: Pick<PipelineRow, (typeof STORED_COLUMNS)[number]>,
): Stored {
  return {
    id: row.id,
    ref: row.ref,
    name: row.name,
    archivedAt: toNumber(row.archived_at),
    hasDocument: row.in_force_since !== null,
  };
}

export function toNumber(millis: Millis | null): number | undefined {
  return millis === null ? undefined : Number(millis);
}

/** A boolean column: whether any of the tables has a row for the pipeline. */
export function hasRows(tx: Knex, tables: string[], alias: string): Knex.Raw {
  const tests = tables.map(
    () => 'exists (select 1 from ?? where pipeline_id = pipelines.id)',
  );
  return tx.raw(`(${tests.join(' or ')}) as ??`, [...tables, alias]);
}

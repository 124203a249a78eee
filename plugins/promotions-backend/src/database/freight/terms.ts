import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { artifactTerms } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { isPostgres, tableOfRows } from '../sql/dialect';
import { fromJson } from '../sql/rows';

/** Number of freight indexed per transaction. */
const BATCH_SIZE = 500;

export async function saveTerms(
  tx: Knex,
  freight: Array<{ pipelineId: string; id: string; artifacts: Artifact[] }>,
): Promise<void> {
  const rows = freight.flatMap(({ pipelineId, id, artifacts }) =>
    artifacts.flatMap(artifactTerms).map(term => [pipelineId, id, term]),
  );
  // Without a `where`, SQLite parses `on conflict` as a join condition.
  await tx.raw(
    'insert into ?? (pipeline_id, freight_id, term) select * from ? where true on conflict do nothing',
    ['freight_terms', tableOfRows(tx, 'added', ['p', 'f', 't'], rows)],
  );
}

/** Indexes a batch of the freight that has no search terms, and returns its size. */
export async function addMissingTerms(tx: Knex): Promise<number> {
  const next = tx('freight')
    .whereRaw('not has_terms')
    .orderBy(['pipeline_id', 'id'])
    .select('pipeline_id', 'id')
    .limit(BATCH_SIZE);
  const rows: Array<Record<string, string>> = await tx('freight')
    // This lock mode still lets the engine insert rows that reference the
    // freight.
    .whereIn(
      ['pipeline_id', 'id'],
      isPostgres(tx) ? next.forNoKeyUpdate() : next,
    )
    .update({ has_terms: true })
    .returning(['pipeline_id', 'id', 'artifacts']);
  await saveTerms(
    tx,
    rows.map(row => ({
      pipelineId: row.pipeline_id,
      id: row.id,
      artifacts: fromJson<Artifact[]>(row.artifacts),
    })),
  );
  return rows.length;
}

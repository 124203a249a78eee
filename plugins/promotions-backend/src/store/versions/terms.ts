import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { artifactTerms } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { tableOfRows } from '../dialect';
import { fromJson } from '../rows';

/** So much freight gets its terms in one transaction. */
const AT_ONCE = 500;

/** @internal */
export async function saveTerms(
  tx: Knex,
  freight: Array<{ pipelineId: string; id: string; artifacts: Artifact[] }>,
): Promise<void> {
  const rows = freight.flatMap(({ pipelineId, id, artifacts }) =>
    artifacts.flatMap(artifactTerms).map(term => [pipelineId, id, term]),
  );
  // Without a `where`, SQLite takes `on` for part of a join.
  await tx.raw(
    'insert into ?? (pipeline_id, freight_id, term) select * from ? where true on conflict do nothing',
    ['freight_terms', tableOfRows(tx, 'added', ['p', 'f', 't'], rows)],
  );
}

/**
 * Lets searches find freight that an earlier release has written.
 *
 * @internal
 */
export async function addMissingTerms(knex: Knex): Promise<void> {
  let more = await knex.schema.hasTable('freight_terms');
  while (more) {
    more = await knex.transaction(async tx => {
      const next = tx('freight')
        .whereRaw('not has_terms')
        .orderBy(['pipeline_id', 'id'])
        .limit(AT_ONCE)
        .forUpdate()
        .select('pipeline_id', 'id');
      const rows: Array<Record<string, string>> = await tx('freight')
        .whereIn(['pipeline_id', 'id'], next)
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
      return rows.length > 0;
    });
  }
}

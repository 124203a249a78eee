import { revisionTerms } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { tableOfKeys, forEachRow } from '../sql/dialect';

/**
 * Selects the `freight_id` of candidates for the reported revisions. The caller
 * decides which really match.
 */
export function freightNamedBy(
  tx: Knex,
  pipelineId: string,
  revisions: readonly string[],
): Knex.QueryBuilder {
  const prefixes = [...new Set(revisions.flatMap(revisionTerms))];
  return forEachRow(
    tx,
    tableOfKeys(tx, 'prefix', prefixes),
    'freight_terms',
    tx.raw(
      "term >= prefix.value and term < prefix.value || '~' and pipeline_id = ?",
      [pipelineId],
    ),
    'freight_terms_term_idx',
  ).distinct('freight_id');
}

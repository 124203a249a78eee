import {
  revisionNames,
  shortHash,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { keyIn, tableOfKeys } from '../sql/dialect';

/**
 * Selects the `freight_id` of candidates for the reported revisions, possibly
 * with duplicates. The caller decides which really match.
 */
export function freightNamedBy(
  tx: Knex,
  pipelineId: string,
  revisions: string[],
): Knex.QueryBuilder {
  const exactMatches = tx('freight_revisions')
    .where({ pipeline_id: pipelineId })
    .where(keyIn(tx, 'revision', revisions.flatMap(revisionNames)))
    .select('freight_id');
  const short = revisions.flatMap(revision => shortHash(revision) ?? []);
  return short.length === 0
    ? exactMatches
    : exactMatches.unionAll(
        tx
          .from(tableOfKeys(tx, 'short', short))
          .join('freight_revisions', join =>
            join
              .onVal('pipeline_id', pipelineId)
              .on('revision', '>=', 'short.value')
              .on('revision', '<', tx.raw("short.value || 'g'")),
          )
          .select('freight_id'),
      );
}

import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { asJson } from '../sql/dialect';
import { fromJson } from '../sql/rows';
import { PipelineRow } from './pipelines';

/*
 * Whether a pipeline is generated must be read from its document, not from its
 * `ref`. While a team's first file is invalid, the row has the `ref` of that
 * file, but still has the generated document.
 */

/** Whether the row has a valid document from a file or a template. */
export function hasDeclaredDocument<Row extends Pick<PipelineRow, 'document'>>(
  row: Row | undefined,
): row is Row & { document: string } {
  return Boolean(row?.document && !fromJson<Pipeline>(row.document).generated);
}

/** SQL for the field `generated` of the pipeline `p`, as JSON text or null. */
export function selectGeneratedMark(tx: Knex): string {
  return `cast(${asJson(tx, 'p.document')} -> 'generated' as text)`;
}

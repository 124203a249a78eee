import {
  DocumentError,
  Page,
  Pipeline,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { BY_NAME, readPage } from '../sql/paging';
import {
  compact,
  fromJson,
  fromOptionalJson,
  optional,
  toIso,
  toOptionalIso,
} from '../sql/rows';
import { PipelineRow } from '../tables/pipelines';

/** Excludes the document, which is large. */
export const SUMMARY_COLUMNS = [
  'id',
  'entity_ref',
  'ref',
  'name',
  'title',
  'description',
  'state',
  'revision',
  'document_state',
  'document_url',
  'document_errors',
  'read_at',
  'in_force_since',
  'resembles',
  'created_at',
  'updated_at',
] as const satisfies Array<keyof PipelineRow>;

type SummaryRow = Pick<PipelineRow, (typeof SUMMARY_COLUMNS)[number]>;

export function toSummary(row: SummaryRow): PipelineSummary {
  return compact({
    id: row.id,
    entityRef: row.entity_ref,
    name: row.name,
    title: optional(row.title),
    description: optional(row.description),
    state: row.state,
    revision: row.revision,
    document: compact({
      ref: row.ref,
      url: optional(row.document_url),
      state: row.document_state,
      errors: fromJson<DocumentError[]>(row.document_errors),
      readAt: toOptionalIso(row.read_at),
      inForceSince: toOptionalIso(row.in_force_since),
    }),
    unconfirmed: row.resembles ? true : undefined,
    createdAt: toIso(row.created_at),
    updatedAt: toIso(row.updated_at),
  });
}

export async function getPipeline(
  tx: Knex,
  id: string,
): Promise<PipelineSummary | undefined> {
  const row = await tx<PipelineRow>('pipelines')
    .where({ id })
    .first<SummaryRow | undefined>(SUMMARY_COLUMNS);
  return row && toSummary(row);
}

/**
 * Returns the summary and the active document, if there has been a valid one.
 */
export async function getPipelineWithDocument(
  tx: Knex,
  id: string,
): Promise<{ summary: PipelineSummary; pipeline?: Pipeline } | undefined> {
  const row = await tx<PipelineRow>('pipelines')
    .where({ id })
    .first<(SummaryRow & Pick<PipelineRow, 'document'>) | undefined>([
      ...SUMMARY_COLUMNS,
      'document',
    ]);
  return (
    row && {
      summary: toSummary(row),
      pipeline: fromOptionalJson<Pipeline>(row.document),
    }
  );
}

export async function getPipelineDocument(tx: Knex, id: string) {
  const row = await tx<PipelineRow>('pipelines')
    .where({ id })
    .first<
      Pick<PipelineRow, 'document' | 'source' | 'etag' | 'entity'> | undefined
    >('document', 'source', 'etag', 'entity');
  return (
    row &&
    compact({
      pipeline: fromOptionalJson<Pipeline>(row.document),
      source: optional(row.source),
      etag: optional(row.etag),
      entity: fromJson<Record<string, unknown>>(row.entity),
    })
  );
}

/** Returns the entity refs that have an active pipeline. */
export async function listPipelineEntities(tx: Knex): Promise<string[]> {
  const rows = await tx<PipelineRow>('pipelines')
    .whereNull('archived_at')
    .distinct('entity_ref')
    .orderBy('entity_ref');
  return rows.map(row => row.entity_ref);
}

/** Lists pipelines by name. */
export async function listPipelines(
  tx: Knex,
  query: {
    entityRef?: string;
    entityRefs?: string[];
    state?: PipelineSummary['state'];
    limit: number;
    cursor?: string;
  },
): Promise<Page<PipelineSummary>> {
  const select = tx<PipelineRow>('pipelines')
    .whereNull('replaced_by')
    .select<SummaryRow[]>(SUMMARY_COLUMNS);
  if (query.entityRef !== undefined) {
    select.where('entity_ref', query.entityRef);
  }
  if (query.entityRefs !== undefined) {
    select.where(keyIn(tx, 'entity_ref', query.entityRefs));
  }
  if (query.state !== undefined) {
    select.where('state', query.state);
  }
  return readPage(select, BY_NAME, query, toSummary);
}

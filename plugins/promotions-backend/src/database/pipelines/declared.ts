import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { fromJson, fromOptionalJson, toIso } from '../sql/rows';
import { DeclaredPipeline } from '../types';
import { PipelineRow } from '../tables/pipelines';

/** Finds active pipelines by ID or entity. Returns only identifying fields. */
export async function findDeclared(
  tx: Knex,
  { ids, entityRefs }: { ids: string[]; entityRefs: string[] },
): Promise<
  Array<{ id: string; entityRef: string; name: string; declared: number }>
> {
  const rows = await tx<PipelineRow>('pipelines')
    .whereNull('archived_at')
    .where(query =>
      query
        .where(keyIn(tx, 'id', ids))
        .orWhere(keyIn(tx, 'entity_ref', entityRefs)),
    )
    .orderBy('id')
    .select('id', 'entity_ref', 'name', 'declared');
  return rows.map(({ entity_ref: entityRef, ...row }) => ({
    ...row,
    entityRef,
  }));
}

export async function readDeclared(
  tx: Knex,
  ids: string[],
): Promise<DeclaredPipeline[]> {
  const rows = await tx<PipelineRow>('pipelines')
    .where(keyIn(tx, 'id', ids))
    .select('id', 'declared', 'document', 'entity', 'archived_at');
  return rows.map(({ id, declared, document, entity, archived_at: at }) => ({
    id,
    declared,
    ...(at !== null && { archivedAt: toIso(at) }),
    pipeline: fromOptionalJson<Pipeline>(document),
    entity: fromJson<Record<string, unknown>>(entity),
  }));
}

/**
 * Returns the entities whose document URL starts with the prefix, ignoring
 * case.
 *
 * Avoids `like`, which would need its wildcards escaped in two dialects. No
 * index would help anyway.
 */
export async function entitiesOfDocuments(
  tx: Knex,
  prefix: string,
): Promise<string[]> {
  const rows = await tx<PipelineRow>('pipelines')
    .whereNull('archived_at')
    .whereRaw('lower(substr(document_url, 1, ?)) = ?', [
      prefix.length,
      prefix.toLowerCase(),
    ])
    .distinct('entity_ref')
    .orderBy('entity_ref');
  return rows.map(row => row.entity_ref);
}

/** Returns a value that changes whenever a pipeline is added, or gets another document. */
export async function readDocumentsRevision(tx: Knex): Promise<string> {
  const [totals] = await tx('pipelines').select(
    tx.raw(
      'count(*) as stored, count(archived_at) as archived, sum(declared) as declared',
    ),
  );
  return JSON.stringify(totals);
}

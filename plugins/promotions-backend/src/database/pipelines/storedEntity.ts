import { Entity } from '@backstage/catalog-model';
import { formerRefsOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { fromJson } from '../sql/rows';

/**
 * Returns the part of an entity that is stored with its pipelines: the fields
 * that expressions, gates, grants, policies and permissions read.
 */
export function toStoredEntity(entity: Entity): Record<string, unknown> {
  const { name, namespace, title, description, labels, annotations, tags } =
    entity.metadata;
  const { type, owner, system, domain, lifecycle } = entity.spec ?? {};
  const stored = {
    apiVersion: entity.apiVersion,
    kind: entity.kind,
    metadata: {
      name,
      namespace: namespace ?? 'default',
      title,
      description,
      labels: labels ?? {},
      annotations: annotations ?? {},
      tags: tags ?? [],
    },
    spec: { type, owner, system, domain, lifecycle },
    // Sorted, so that a different order from the catalog is not a change.
    relations: (entity.relations ?? [])
      .map(({ type: relation, targetRef }) => ({
        type: relation,
        targetRef: targetRef.toLocaleLowerCase('en-US'),
      }))
      .sort(
        (a, b) =>
          a.type.localeCompare(b.type) ||
          a.targetRef.localeCompare(b.targetRef),
      ),
  };
  // Drop undefined values, as storing would.
  return JSON.parse(JSON.stringify(stored));
}

/**
 * Carries a pipeline's former entity references over to its new entity.
 *
 * @param previous - the `entity` column of the pipeline
 */
export function withFormerRefs(
  entity: Record<string, unknown>,
  previous = '{}',
  ...added: string[]
): Record<string, unknown> {
  const refs = new Set([...formerRefsOf(fromJson(previous)), ...added]);
  return refs.size > 0 ? { ...entity, formerRefs: [...refs] } : entity;
}

/** Lists the pipelines that are not archived, with their stored entities. */
export async function listStoredEntities(tx: Knex) {
  const rows = await tx('pipelines')
    .whereNot('state', 'Archived')
    .select<Record<string, string>[]>('id', 'entity_ref', 'entity');
  return rows.map(({ id, entity_ref: entityRef, entity }) => ({
    id,
    entityRef,
    entity: fromJson<Record<string, unknown>>(entity),
  }));
}

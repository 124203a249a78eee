import { Entity } from '@backstage/catalog-model';
import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import {
  declarationOf,
  kindOf,
  Mark,
  marksOf,
  MAX_MARKS,
} from '../identityMatching/fingerprint';
import { fileOf, hasSameHome } from '../identityMatching/locations';
import { isWritten, Unchecked } from '../identityMatching/resemblance';
import { fromJson, fromOptionalJson, toJson } from '../sql/rows';
import { PipelineRow } from '../tables/pipelines';
import { hasDeclaredDocument } from '../tables/generatedMark';

type IdentityColumns = Pick<
  PipelineRow,
  'fingerprint' | 'declaration' | 'unchecked'
>;

/**
 * Computes the identity of a pipeline from its stored columns. Requires a
 * document.
 */
export function identify(
  row: Pick<PipelineRow, 'id' | 'entity_ref' | 'ref' | 'entity' | 'document'>,
) {
  const declared = {
    id: row.id,
    entityRef: row.entity_ref,
    ref: row.ref,
    entity: fromJson<Partial<Entity>>(row.entity),
    pipeline: fromJson<Pipeline>(row.document!),
  };
  return {
    marks: marksOf(declared),
    declaration: declarationOf(declared) ?? null,
  };
}

/**
 * Adds the marks of a changed pipeline to its earlier ones, so that emptying a
 * document before deleting it hides nothing.
 *
 * A generated pipeline has no marks, so it neither resembles nor continues another.
 * The team's first document is then compared like that of a new pipeline.
 *
 * @param check - pause automation until new marks are compared with other pipelines
 */
export function identityColumns(
  stored: PipelineRow | undefined,
  row: PipelineRow,
  check: boolean,
): IdentityColumns {
  if (!hasDeclaredDocument(row)) {
    return { fingerprint: toJson([]), declaration: null, unchecked: null };
  }
  const { marks, declaration } = identify(row);
  const before = new Set(
    stored?.document
      ? (fromOptionalJson<Mark[]>(stored.fingerprint) ?? identify(stored).marks)
      : [],
  );
  const pending = fromOptionalJson<Unchecked>(stored?.unchecked ?? null);
  const unchecked: Unchecked = {
    isNew: pending?.isNew || !hasDeclaredDocument(stored),
    marks: [
      ...marks.filter(mark => !before.has(mark) && isWritten(kindOf(mark))),
      ...(pending?.marks ?? []),
    ].slice(0, MAX_MARKS),
  };
  return {
    fingerprint: toJson(
      [...new Set([...marks, ...before])].slice(0, MAX_MARKS),
    ),
    declaration,
    unchecked:
      check && (unchecked.isNew || unchecked.marks.length > 0)
        ? toJson(unchecked)
        : row.unchecked,
  };
}

/** Whether a document of the entity may continue the stored pipeline of that name. */
export function isContinuable(
  row: Pick<PipelineRow, 'entity' | 'replaced_by'>,
  entity: Partial<Entity>,
): boolean {
  return row.replaced_by === null && hasSameHome(fromJson(row.entity), entity);
}

/** Frees the reference of a pipeline, which is unique within its entity. */
export async function releaseRef(
  tx: Knex,
  { id, ref }: Pick<PipelineRow, 'id' | 'ref'>,
): Promise<void> {
  await tx<PipelineRow>('pipelines')
    .where({ id })
    .update({ ref: `${fileOf(ref)}#${id}` });
}

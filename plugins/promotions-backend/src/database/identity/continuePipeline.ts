import { ConflictError } from '@backstage/errors';
import {
  Pipeline,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import {
  archivePipelines,
  recordTimelineEntry,
  savePipelineDocument,
} from '../pipelines/documents';
import { lockEntityLinks, lockPipelines } from '../pipelines/pipelineLinks';
import { toSummary } from '../pipelines/pipelines';
import { fromJson, fromOptionalJson, optional, toJson } from '../sql/rows';
import { withFormerRefs } from '../pipelines/storedEntity';
import { releaseRef } from '../pipelines/identityColumns';
import { renameInRules } from './renameInRules';
import { PipelineRow } from '../tables/pipelines';

/** The pipeline revision that the caller read. */
export type SeenPipeline = Pick<
  PipelineSummary,
  'id' | 'entityRef' | 'revision'
>;

export interface Continuation {
  previous: SeenPipeline;
  current: SeenPipeline;
  /** Absent if the backend recognized a rename. */
  confirmedBy?: string;
  reason?: string;
}

/** @throws ConflictError if the decision was based on an older revision */
export function assertUnchanged(
  row: PipelineRow | undefined,
  seen: SeenPipeline,
): asserts row is PipelineRow {
  if (row?.revision !== seen.revision) {
    throw new ConflictError('The pipeline has just changed. Try again.');
  }
}

/**
 * Moves the entity and document of a new pipeline to the archived pipeline that
 * it continues, and archives the new one.
 */
export async function continuePipeline(
  tx: Knex,
  { previous, current, confirmedBy, reason }: Continuation,
  now: Date,
): Promise<PipelineSummary> {
  const { entityRef } = current;
  const ids = [previous.id, current.id];
  const pipelines = () => tx<PipelineRow>('pipelines');
  const dependents = await lockEntityLinks(tx, previous.entityRef, entityRef);
  await lockPipelines(tx, [...dependents, ...ids]);
  const rows = await pipelines().where(keyIn(tx, 'id', ids));
  const [old, row] = ids.map(id => rows.find(each => each.id === id));
  assertUnchanged(old, previous);
  assertUnchanged(row, current);

  const others = await pipelines()
    .where({ entity_ref: entityRef })
    .whereNot({ id: row.id })
    .pluck('ref');
  await archivePipelines(tx, entityRef, others, now);
  await pipelines()
    .where({ id: row.id })
    .update({ replaced_by: old.id, resembles: null, unchecked: null });
  await releaseRef(tx, row);
  const formerRefs = old.entity_ref === entityRef ? [] : [old.entity_ref];
  await pipelines()
    .where({ id: old.id })
    .update({
      entity_ref: entityRef,
      // Keep the old entity until the save, so that the change log compares it.
      entity: toJson(
        withFormerRefs(fromJson(old.entity), old.entity, ...formerRefs),
      ),
      ref: row.ref,
      declared: old.declared + 1,
    });
  await tx('template_uses').where({ pipeline_id: old.id }).delete();
  await tx('template_uses')
    .where({ pipeline_id: row.id })
    .update({ pipeline_id: old.id });
  const summary = await savePipelineDocument(
    tx,
    {
      id: old.id,
      entityRef,
      ref: row.ref,
      entity: fromJson(row.entity),
      pipeline: fromOptionalJson<Pipeline>(row.document),
      source: optional(row.source),
      // If the file is broken by now, the next sync reports that again.
      status: { ...toSummary(row).document, state: 'Good', errors: [] },
      checkIdentity: confirmedBy === undefined,
    },
    now,
  );
  for (const from of formerRefs) {
    await renameInRules(tx, { from, to: entityRef }, fromJson(row.entity), now);
  }
  await recordTimelineEntry(tx, old.id, now, {
    kind: 'pipeline.continued',
    ...(confirmedBy && { actor: confirmedBy }),
    message:
      previous.entityRef === entityRef
        ? 'The pipeline continues with a new document.'
        : `The pipeline of ${previous.entityRef} continues in ${entityRef}.`,
    data: { from: previous.entityRef, to: entityRef, replaces: row.id, reason },
  });
  return summary;
}

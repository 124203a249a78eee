import {
  Pipeline,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { recordDocuments } from '../changeLog/pipelines';
import { keyIn } from '../sql/dialect';
import {
  archivePipelines,
  entriesOf,
  hasNewRevision,
  toUpdatedRow,
} from './documents';
import { reorderIfChanged } from '../freight/freightOrder';
import { markDue } from '../scheduling/due';
import { deleteObsoleteConditions } from '../conditions/obsoleteConditions';
import { isContinuable, releaseRef } from './identityColumns';
import { writeOutbox } from '../outbox/outbox';
import { lockEntityLinks, lockPipelines, wakePipelines } from './pipelineLinks';
import { toSummary } from './pipelines';
import { saveStages } from './pipelineStages';
import { buildMadeExternalEntries } from '../changeLog/madeExternal';
import { followStageRename } from './stageRenames';
import { fromOptionalJson } from '../sql/rows';
import { PipelineDocumentUpdate } from '../types';
import { conditions } from '../tables/conditions';
import { appendTimelines } from '../history/timeline';
import { PipelineRow } from '../tables/pipelines';

/**
 * Batched `savePipelineDocument` for entities with a single pipeline. Archives
 * any other pipelines of those entities.
 *
 * @param continued - selects the stored pipeline that the document continues
 * @param wakeAt - when the engine should process the changed pipelines
 * @returns the summaries, in the order of the updates
 */
export async function saveOnlyDocuments(
  tx: Knex,
  updates: PipelineDocumentUpdate[],
  continued: (
    rows: PipelineRow[],
    update: PipelineDocumentUpdate,
  ) => PipelineRow | undefined,
  now: Date,
  wakeAt = now,
): Promise<PipelineSummary[]> {
  const entityRefs = updates.map(({ entityRef }) => entityRef);
  const dependents = await lockEntityLinks(tx, ...entityRefs);
  const find = () =>
    tx<PipelineRow>('pipelines')
      .where(keyIn(tx, 'entity_ref', entityRefs))
      .orderBy('id');
  await lockPipelines(tx, [...dependents, ...(await find().pluck('id'))]);
  const stored = await find();
  const readings = updates.map(update => {
    const all = stored.filter(row => row.entity_ref === update.entityRef);
    const existing = continued(
      all.filter(each => isContinuable(each, update.entity)),
      update,
    );
    const row = toUpdatedRow(update, existing, now);
    row.expiry_at = existing?.expiry_at ?? null;
    if (row.document !== null && hasNewRevision(existing, row)) {
      const planned = Number(existing?.wake_at ?? Infinity);
      row.wake_at = Math.min(planned, wakeAt.getTime());
      // Clear this, or `postponeWakeUps` would take the wake-up for the expiry
      // of a condition, and postpone it whenever that condition is extended.
      row.expiry_at = null;
    }
    return { update, all, known: existing, row };
  });
  for (const { all, row } of readings) {
    const occupant = all.find(
      ({ id, ref }) => ref === row.ref && id !== row.id,
    );
    if (occupant) {
      await releaseRef(tx, occupant);
    }
  }
  const timelines = [];
  for (const { update, known: existing, row } of readings) {
    const renamed = await followStageRename(tx, existing, row, now);
    const entries = [
      ...entriesOf(update, existing, row, now),
      ...renamed,
      ...(await buildMadeExternalEntries(tx, existing, row, now)),
    ];
    if (entries.length > 0) {
      timelines.push({ pipelineId: row.id, entries });
    }
  }
  const rows = readings.map(({ row }) => row);
  await tx('pipelines')
    .insert(rows)
    .onConflict('id')
    .merge(Object.keys(rows[0]).filter(column => column !== 'id'));
  // Each signal costs a request, and few pipelines of a large wave are open in
  // a browser.
  const isQuiet = wakeAt > now;
  const appended = await appendTimelines(tx, timelines, now);
  await writeOutbox(
    tx,
    appended.map(each => ({ ...each, isQuiet })),
    now,
  );

  const changed = readings.filter(({ known: existing, row }) =>
    hasNewRevision(existing, row),
  );
  await recordDocuments(
    tx,
    changed.map(({ known, row, update }) => ({
      before: known,
      after: row,
      actor: update.actor,
    })),
    now,
  );
  const withConditions: string[] = await tx(conditions.name)
    .where(
      keyIn(
        tx,
        'pipeline_id',
        changed.map(({ row }) => row.id),
      ),
    )
    .pluck('pipeline_id');
  for (const { known: existing, row } of changed) {
    const active = fromOptionalJson<Pipeline>(row.document);
    if (!active) {
      continue;
    }
    if (
      stagesOf(active) !==
      stagesOf(fromOptionalJson(existing?.document ?? null))
    ) {
      await saveStages(tx, row.id, active);
    }
    if (withConditions.includes(row.id)) {
      await deleteObsoleteConditions(tx, row.id, active);
    }
    await reorderIfChanged(tx, row.id, existing?.document, active);
    if (wakeAt <= now) {
      markDue(tx, [{ kind: 'pipeline', id: row.id }]);
    }
  }
  await wakePipelines(tx, now, changed.length > 0 ? dependents : []);
  for (const { all, row } of readings) {
    if (all.some(other => other.id !== row.id && other.archived_at === null)) {
      await archivePipelines(tx, row.entity_ref, [row.ref], now);
    }
  }
  return rows.map(toSummary);
}

/** Serializes the fields that `saveStages` stores. */
function stagesOf(pipeline: Pipeline | undefined): string {
  return JSON.stringify(
    pipeline?.stages.map(({ name, labels }) => [name, labels]),
  );
}

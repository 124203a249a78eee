import {
  Pipeline,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { isDeepStrictEqual } from 'node:util';
import {
  NewTimelineEntry,
  ByKind,
  TimelineData,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isTransientFailure } from '../../lib/isTransientFailure';
import { withFormerStageNames } from '../../planner/pass/stageRename';
import { fileOf, isTemplateRef } from '../identityMatching/locations';
import { recordDocuments } from '../changeLog/pipelines';
import { isPostgres, keyIn } from '../sql/dialect';
import { reorderIfChanged } from '../freight/freightOrder';
import { markDue } from '../scheduling/due';
import { deleteObsoleteConditions } from '../conditions/obsoleteConditions';
import { IN_FLIGHT } from '../tables/promotions';
import { identityColumns, isContinuable, releaseRef } from './identityColumns';
import { newId } from '../sql/ids';
import { writeOutbox } from '../outbox/outbox';
import { buildMadeExternalEntries } from '../changeLog/madeExternal';
import { toSummary } from './pipelines';
import {
  fromJson,
  fromOptionalJson,
  toJson,
  toOptionalJson,
  toOptionalMillis,
} from '../sql/rows';
import { saveStages } from './pipelineStages';
import { followStageRename } from './stageRenames';
import { withFormerRefs } from './storedEntity';
import { DocumentReading, PipelineDocumentUpdate } from '../types';
import { lockPipelines, lockEntityLinks, wakePipelines } from './pipelineLinks';
import { appendTimeline } from '../history/timeline';
import { PipelineRow } from '../tables/pipelines';

/** Actor of timeline entries that no user caused. */
const ACTOR = 'promotions';

/**
 * Creates or updates the pipeline of (entityRef, ref). Safe to call from
 * several replicas at once. A broken document never replaces a valid one, but
 * the state is `Broken` while the latest read is.
 *
 * If the document, entity, errors or state changed, increments the revision and
 * makes the pipeline due, provided it has a document. Appends
 * `document.changed`, `document.broken`, `document.mended` and
 * `pipeline.restored` to the timeline as applicable.
 */
export async function savePipelineDocument(
  tx: Knex,
  update: PipelineDocumentUpdate,
  now: Date,
): Promise<PipelineSummary & Pick<DocumentReading, 'declared'>> {
  const dependents = await lockEntityLinks(tx, update.entityRef);
  const find = () =>
    tx<PipelineRow>('pipelines')
      .where({ entity_ref: update.entityRef })
      .whereRaw('(ref = ? or id = ?)', [update.ref, update.id ?? ''])
      .orderBy('id');
  const continued = (rows: PipelineRow[]) =>
    rows.find(({ id }) => id === update.id) ??
    rows.find(each => isContinuable(each, update.entity));
  if (dependents.length > 0) {
    const before = continued(await find());
    if (hasNewRevision(before, toUpdatedRow(update, before, now))) {
      await lockPipelines(tx, [...dependents, before?.id ?? '']);
    }
  }
  const rows = await find().forUpdate();
  const existing = continued(rows);
  const occupant = rows.find(each => each !== existing);
  if (occupant) {
    await releaseRef(tx, occupant);
  }
  const row = toUpdatedRow(update, existing, now);
  const renamed = await followStageRename(tx, existing, row, now);
  if (existing) {
    // Omit the ID: updating it makes SQLite check every foreign key that
    // references it.
    const { id, ...columns } = row;
    await tx<PipelineRow>('pipelines').where({ id }).update(columns);
  } else {
    await tx<PipelineRow>('pipelines').insert(row);
  }
  await appendAndPublish(
    tx,
    row.id,
    [
      ...entriesOf(update, existing, row, now),
      ...renamed,
      ...(await buildMadeExternalEntries(tx, existing, row, now)),
    ],
    now,
  );
  if (hasNewRevision(existing, row)) {
    await recordDocuments(tx, [{ before: existing, after: row }], now);
    const active = fromOptionalJson<Pipeline>(row.document);
    await saveStages(tx, row.id, active);
    if (existing && active) {
      await deleteObsoleteConditions(tx, row.id, active);
      await reorderIfChanged(tx, row.id, existing.document, active);
    }
    markDue(
      tx,
      row.document === null ? [] : [{ kind: 'pipeline', id: row.id }],
    );
    await wakePipelines(
      tx,
      now,
      dependents.filter(id => id !== row.id),
    );
  }
  return { ...toSummary(row), declared: row.declared };
}

/** Returns the document state of the entities' active pipelines, or of all. */
export async function listReadings(
  tx: Knex,
  entityRefs?: string[],
): Promise<DocumentReading[]> {
  const rows = await tx<PipelineRow>('pipelines')
    .whereNull('archived_at')
    .where(entityRefs ? keyIn(tx, 'entity_ref', entityRefs) : {})
    .select(
      'id',
      'entity_ref',
      'declared',
      'document_state',
      'document_errors',
      'document_url',
      'read_at',
    );
  return rows.map(row => ({
    id: row.id,
    entityRef: row.entity_ref,
    declared: row.declared,
    state: row.document_state,
    hasErrors: fromJson<unknown[]>(row.document_errors).length > 0,
    url: row.document_url ?? undefined,
    readAt: Number(row.read_at),
  }));
}

/**
 * Updates the read time of valid, unchanged documents. Skips locked rows
 * instead of waiting for them.
 */
export async function markDocumentsRead(
  tx: Knex,
  ids: string[],
  now: Date,
): Promise<void> {
  const read = tx<PipelineRow>('pipelines')
    .where(keyIn(tx, 'id', ids))
    .where({ document_state: 'Good' })
    .whereNull('archived_at')
    .select('id');
  await tx<PipelineRow>('pipelines')
    .whereIn('id', isPostgres(tx) ? read.forUpdate().skipLocked() : read)
    .update({ read_at: now.getTime() });
}

/** Appends one entry to the timeline of a pipeline, and publishes it. */
export function recordTimelineEntry(
  tx: Knex,
  pipelineId: string,
  now: Date,
  entry: ByKind<TimelineData> & { message: string; actor?: string },
): Promise<void> {
  const at = now.toISOString();
  return appendAndPublish(
    tx,
    pipelineId,
    [{ at, actor: ACTOR, ...entry }],
    now,
  );
}

async function appendAndPublish(
  tx: Knex,
  pipelineId: string,
  entries: NewTimelineEntry[],
  now: Date,
): Promise<void> {
  if (entries.length > 0) {
    const appended = await appendTimeline(tx, pipelineId, entries, now);
    await writeOutbox(tx, [{ pipelineId, entries: appended }], now);
  }
}

export function hasNewRevision(
  before: PipelineRow | undefined,
  after: PipelineRow,
): boolean {
  return before?.revision !== after.revision;
}

/** Builds the pipeline row that results from reading the document. */
export function toUpdatedRow(
  update: PipelineDocumentUpdate,
  existing: PipelineRow | undefined,
  now: Date,
): PipelineRow {
  const { status } = update;
  const isValid = status.state === 'Good' && update.pipeline !== undefined;
  const row: PipelineRow = {
    id: existing?.id ?? newId(now),
    entity_ref: update.entityRef,
    ref: update.ref,
    name: existing?.name ?? update.ref,
    title: existing?.title ?? null,
    description: existing?.description ?? null,
    state: isValid ? 'Active' : 'Broken',
    revision: existing?.revision ?? 1,
    declared: existing?.declared ?? 1,
    document: existing?.document ?? null,
    source: existing?.source ?? null,
    etag: update.etag ?? null,
    document_state: isValid ? 'Good' : 'Broken',
    document_url: status.url ?? null,
    document_errors: toJson(status.errors),
    read_at: toOptionalMillis(status.readAt) ?? now.getTime(),
    in_force_since: existing?.in_force_since ?? null,
    entity: toJson(withFormerRefs(update.entity, existing?.entity)),
    wake_at: existing?.wake_at ?? null,
    fingerprint: existing?.fingerprint ?? null,
    declaration: existing?.declaration ?? null,
    unchecked: existing?.unchecked ?? null,
    resembles: existing?.resembles ?? null,
    confirmed_by: existing?.confirmed_by ?? null,
    replaced_by: null,
    archived_at: null,
    created_at: existing?.created_at ?? now.getTime(),
    updated_at: existing?.updated_at ?? now.getTime(),
  };
  if (isValid) {
    activateDocument(row, update.pipeline, update.source, existing, now);
  }
  if (existing && hasVisibleChange(existing, row)) {
    row.revision = existing.revision + 1;
    row.updated_at = now.getTime();
    row.declared =
      existing.declared + (hasNewDeclaration(existing, row) ? 1 : 0);
  }
  if (row.document !== null && hasNewRevision(existing, row)) {
    row.wake_at = now.getTime();
    Object.assign(
      row,
      identityColumns(existing, row, update.checkIdentity ?? false),
    );
  }
  return row;
}

/**
 * Only called for valid documents; after a broken one, the last valid document
 * stays in use.
 */
function activateDocument(
  row: PipelineRow,
  pipeline: Pipeline | undefined,
  source: string | undefined,
  existing: PipelineRow | undefined,
  now: Date,
): void {
  row.name = pipeline?.name ?? row.name;
  row.title = pipeline?.title ?? null;
  row.description = pipeline?.description ?? null;
  row.source = source ?? null;
  const before = fromOptionalJson<Pipeline>(existing?.document ?? null);
  row.document = toOptionalJson(
    pipeline && withFormerStageNames(pipeline, before),
  );
  if (!existing || !sameJson(existing.document, row.document)) {
    row.in_force_since = now.getTime();
  }
}

/** Whether the change is visible to decisions or users. */
function hasVisibleChange(before: PipelineRow, after: PipelineRow): boolean {
  return (
    before.archived_at !== null ||
    before.state !== after.state ||
    hasMoved(before, after) ||
    before.document_url !== after.document_url ||
    !sameJson(before.document_errors, after.document_errors) ||
    hasNewDeclaration(before, after)
  );
}

/** A new version of a template is not a move. */
function hasMoved(before: PipelineRow, after: PipelineRow): boolean {
  return (
    fileOf(before.ref) !== fileOf(after.ref) &&
    !(isTemplateRef(before.ref) && isTemplateRef(after.ref))
  );
}

function hasNewDeclaration(before: PipelineRow, after: PipelineRow): boolean {
  return (
    !sameJson(before.document, after.document) ||
    !sameJson(before.entity, after.entity)
  );
}

/** Ignores key order, which does not affect the length. */
function sameJson(a: string | null, b: string | null): boolean {
  return (
    a === b ||
    (a !== null &&
      a.length === b?.length &&
      isDeepStrictEqual(fromJson(a), fromJson(b)))
  );
}

export function entriesOf(
  update: PipelineDocumentUpdate,
  before: PipelineRow | undefined,
  after: PipelineRow,
  now: Date,
): NewTimelineEntry[] {
  const entries: NewTimelineEntry[] = [];
  const add = (message: string, entry: ByKind<TimelineData>) =>
    entries.push({ at: now.toISOString(), actor: ACTOR, message, ...entry });
  const data = { ref: after.ref };
  const wasGood = before === undefined || before.document_state === 'Good';
  const isGood = after.document_state === 'Good';
  const isRestored = before !== undefined && before.archived_at !== null;
  if (isRestored) {
    add('The catalog declares the pipeline again.', {
      kind: 'pipeline.restored',
    });
  }
  if (before && hasMoved(before, after)) {
    add('The document has moved.', { kind: 'document.moved', data });
  }
  // Add an entry if a real error follows an outage of the host. The document
  // was already marked as broken, but an outage notifies no one.
  const isRevealed =
    before !== undefined &&
    isTransientFailure(fromJson(before.document_errors)) &&
    !isTransientFailure(update.status.errors);
  if (!isGood && (wasGood || isRevealed || isRestored)) {
    // Entries are permanent and published, so they do not quote the document.
    const errors = update.status.errors.map(({ excerpt: _, ...rest }) => rest);
    add(brokenMessage(after), {
      kind: 'document.broken',
      data: { ...data, errors },
    });
  }
  if (!wasGood && isGood) {
    add('The document is valid again.', { kind: 'document.mended', data });
  }
  if (isGood && !sameJson(before?.document ?? null, after.document)) {
    add(
      before?.document
        ? 'A changed document is in use.'
        : 'The first document is in use.',
      { kind: 'document.changed', data },
    );
  }
  return entries;
}

function brokenMessage(after: PipelineRow): string {
  return after.document === null
    ? 'The document has errors, and there is no earlier valid one.'
    : 'The document has errors. The last valid one stays in use.';
}

/**
 * Archives the entity's pipelines that are not in `keepRefs`, appends
 * `pipeline.archived` to their timelines, and returns how many there were. Only
 * their waits are deleted. An archived pipeline is due only to end its work and alarms.
 */
export async function archivePipelines(
  tx: Knex,
  entityRef: string,
  keepRefs: string[],
  now: Date,
): Promise<number> {
  const dependents = await lockEntityLinks(tx, entityRef);
  const find = () =>
    tx<PipelineRow>('pipelines')
      .where({ entity_ref: entityRef })
      .whereNull('archived_at')
      .orderBy('id');
  const isGone = (row: { ref: string }) => !keepRefs.includes(row.ref);
  const before = (await find().select('id', 'ref')).filter(isGone);
  if (before.length === 0) {
    return 0;
  }
  await lockPipelines(tx, [...dependents, ...before.map(({ id }) => id)]);
  const gone = (await find().forUpdate()).filter(isGone);
  for (const { id } of gone) {
    const open = await hasOpenStages(tx, id);
    markDue(tx, open ? [{ kind: 'pipeline', id }] : []);
    // Waits are recomputed if the pipeline is restored.
    await tx('waits').where({ pipeline_id: id }).delete();
    await tx<PipelineRow>('pipelines')
      .where({ id })
      .update({
        state: 'Archived',
        archived_at: now.getTime(),
        updated_at: now.getTime(),
        wake_at: open ? now.getTime() : null,
        revision: tx.raw('revision + 1'),
      });
    await recordTimelineEntry(tx, id, now, {
      kind: 'pipeline.archived',
      message: 'The catalog no longer declares the pipeline.',
    });
  }
  await recordDocuments(
    tx,
    gone.map(row => ({ before: row })),
    now,
  );
  await wakePipelines(tx, now, dependents);
  return gone.length;
}

/**
 * Whether a stage has work or an alarm that a pass must end. Alarms without a
 * stage need no pass: `pipeline.archived` ends that of a broken document, and the
 * outage monitor those of shared systems.
 */
async function hasOpenStages(tx: Knex, pipelineId: string): Promise<boolean> {
  const any = (table: string, condition: string) =>
    tx(table)
      .where({ pipeline_id: pipelineId })
      .whereRaw(condition)
      .select('pipeline_id');
  const rows = await tx.union([
    any('promotions', IN_FLIGHT),
    any('stage_runs', "state = 'Progressing'"),
    any('alarms', "stage <> ''"),
  ]);
  return rows.length > 0;
}

import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { markDue } from '../scheduling/due';
import { Selection } from '../sql/batchedReads';
import { keyIn, tableOfRows } from '../sql/dialect';
import { newId } from '../sql/ids';
import {
  fromJson,
  Millis,
  toJson,
  toOptionalIso,
  toOptionalMillis,
} from '../sql/rows';
import { Resolution, StoredReport } from '../types';

interface ReportRow {
  pipeline_id: string;
  report: string;
  retry_at: Millis | null;
}

/** Rows per insert. SQLite limits the number of parameters. */
const BATCH_SIZE = 500;

/** A literal, so that the planner can use the partial index. */
const UNRESOLVED = 'e.report is not null';

/** A report that a replica has not resolved after this time is abandoned. */
const ABANDONED_AFTER_MS = 10_000;

/**
 * Stores reports atomically. Returns whether each is new; duplicates are
 * ignored. Locks no pipeline, so senders never wait for pipeline changes.
 */
export async function insertReports(
  tx: Knex,
  reports: StoredReport[],
  now: Date,
): Promise<boolean[]> {
  const rows = reports.map(({ pipelineId, event, candidates }) => ({
    sender: event.sender,
    event_id: event.id,
    pipeline_id: pipelineId,
    received_at: Date.parse(event.receivedAt),
    position: newId(now),
    report: toJson({ event, candidates }),
  }));
  const insertedPositions = new Set<string>();
  // Insert in a fixed order, so that concurrent batches cannot deadlock. Among
  // reports with the same ID, the first received sorts first.
  const keyOf = (row: (typeof rows)[number]) =>
    [row.sender, row.event_id, row.position].join('\0');
  const ordered = [...rows].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  for (let start = 0; start < ordered.length; start += BATCH_SIZE) {
    const inserted = await tx('deployment_events')
      .insert(ordered.slice(start, start + BATCH_SIZE))
      .onConflict(['sender', 'event_id'])
      .ignore()
      .returning('position');
    inserted.forEach(({ position }) => insertedPositions.add(position));
  }
  return rows.map(({ position }) => insertedPositions.has(position));
}

/** Selects the reports that await their first resolution. */
export function newReports(tx: Knex): Knex.QueryBuilder {
  return unresolved(tx).whereNull('e.retry_at');
}

/**
 * Selects the unresolved reports. Omits a deferred report while its row still has a pending
 * event: when the engine settles that event, it would discard a newly resolved one.
 */
function unresolved(tx: Knex): Knex.QueryBuilder {
  return tx('deployment_events as e').whereRaw(UNRESOLVED).whereNull('e.event');
}

/** Returns the unresolved reports of each pipeline, in arrival order. */
export async function readReports(
  tx: Knex,
  pipelineIds: readonly string[],
): Promise<StoredReport[][]> {
  const rows: ReportRow[] = await unresolved(tx)
    .where(keyIn(tx, 'pipeline_id', [...pipelineIds]))
    .orderBy('position')
    .select('pipeline_id', 'report', 'retry_at');
  const reports = new Map(pipelineIds.map(id => [id, [] as StoredReport[]]));
  for (const row of rows) {
    reports.get(row.pipeline_id)!.push({
      ...fromJson<StoredReport>(row.report),
      pipelineId: row.pipeline_id,
      retryAt: toOptionalIso(row.retry_at),
    });
  }
  return pipelineIds.map(id => reports.get(id)!);
}

type FailureRow = Pick<ReportRow, 'report' | 'retry_at'>;

export function selectUnresolvedFailures(
  tx: Knex,
  pipelineId: string,
): Selection<FailureRow> {
  const rows = tx('deployment_events as e')
    .where({ pipeline_id: pipelineId })
    .whereRaw(UNRESOLVED)
    // JSON escapes the quotes in a message, so only the field matches.
    .whereRaw(`e.report like '%"phase":"Failed"%'`);
  return { columns: ['report', 'retry_at'], rows };
}

export function toUnresolvedFailures(
  rows: FailureRow[],
): PipelineSnapshot['unresolvedFailures'] {
  return rows.map(row => {
    const { stage, target, at } = fromJson<StoredReport>(row.report).event;
    return { stage, target, at, isDeferred: row.retry_at !== null };
  });
}

/** Returns the pipelines with abandoned reports, or deferred ones that are due. */
export function pipelinesWithDueReports(
  tx: Knex,
  now: Date,
): Promise<string[]> {
  return unresolved(tx)
    .whereRaw(`coalesce(retry_at, received_at + ${ABANDONED_AFTER_MS}) <= ?`, [
      now.getTime(),
    ])
    .distinct('pipeline_id')
    .pluck('pipeline_id');
}

/**
 * Stores what became of reports, and makes the pipelines with new events due.
 * Skips a report that another replica has resolved or deferred since it was read.
 */
export async function saveResolutions(
  tx: Knex,
  all: Resolution[],
  now: Date,
): Promise<void> {
  for (const { report } of all.filter(it => it.isUnmatched)) {
    await tx('deployment_events')
      .where({
        sender: report.event.sender,
        event_id: report.event.id,
        retry_at: toOptionalMillis(report.retryAt) ?? null,
      })
      .whereNotNull('report')
      .delete();
  }
  const resolutions = all.filter(it => !it.isUnmatched);
  if (resolutions.length === 0) {
    return;
  }
  const millis = (at?: string) => toOptionalMillis(at)?.toString() ?? null;
  const rows = tableOfRows(
    tx,
    'next',
    ['sender', 'id', 'read_retry_at', 'event', 'retry_at', 'outcome'],
    resolutions.map(({ report, event, retryAt, outcome }) => [
      report.event.sender,
      report.event.id,
      millis(report.retryAt) ?? '0',
      event ? toJson(event) : null,
      millis(retryAt),
      outcome ?? null,
    ]),
  );
  await tx.raw(
    `update deployment_events as e
      set event = next.event,
        report = case when next.retry_at is not null then e.report end,
        retry_at = cast(next.retry_at as bigint),
        outcome = coalesce(next.outcome, e.outcome),
        settled_at = case when next.outcome is null then e.settled_at else ? end
      from ?
      where e.sender = next.sender and e.event_id = next.id and ${UNRESOLVED}
        and coalesce(e.retry_at, 0) = cast(next.read_retry_at as bigint)`,
    [now.getTime(), rows],
  );
  markDue(
    tx,
    resolutions
      .filter(({ event }) => event)
      .map(({ report }) => ({ kind: 'pipeline', id: report.pipelineId })),
  );
}

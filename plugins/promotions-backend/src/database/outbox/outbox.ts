import { StageRun } from '@promotions/backstage-plugin-promotions-common';
import {
  promotionOfRun,
  TypedTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { FindingNotification, Resolution } from '../../planner/pass/incidents';
import { leaseClock, leaseTime } from '../leases/leaseClock';
import { isPostgres, keyIn } from '../sql/dialect';
import { newId } from '../sql/ids';
import {
  compact,
  fromOptionalJson,
  inBatches,
  Millis,
  optional,
  toIso,
  toJson,
} from '../sql/rows';
import { OutboxEntry, PipelineChanges } from '../types';
import { queueInsert } from '../sql/batchedInserts';
import { Alert, OutboxMessage, toMessage } from '../types/outboxMessages';
import { lockExclusively } from '../sql/advisoryLocks';

/**
 * Delay of quiet entries, so that a template rollout can save its pipelines
 * first. Publishing an event costs more than saving its pipeline.
 */
export const QUIET_DELAY_MS = 60_000;

interface OutboxRow {
  id: string;
  pipeline_id: string;
  kind: OutboxEntry['kind'];
  entry: string | null;
  created_at: Millis;
  attempts: number;
  lease_worker: string | null;
  due_at: Millis | null;
  reached: string | null;
  is_quiet: boolean | number;
}

type ClaimedRow = OutboxRow & { entity_ref: string | null };

/** The outbound effects of a pipeline change. */
interface Outgoing extends Pick<
  PipelineChanges,
  'resolutions' | 'stagesWithFindings'
> {
  pipelineId: string;
  /** Entries that were appended to the timeline. */
  entries: TypedTimelineEntry[];
  /** Runs that succeeded for the first time since their promotion, or were replaced unverified. */
  released?: StageRun[];
  findings?: FindingNotification[];
  /** Other notifications that are not on the timeline. */
  alerts?: Alert[];
  /**
   * Low priority: sends no signal to the frontend, and waits for a minute unless
   * the pipeline has other entries. Other pipelines' entries go first.
   */
  isQuiet?: boolean;
}

/** Must be called in the transaction that makes the changes. */
export async function writeOutbox(
  tx: Knex,
  outgoing: Outgoing[],
  now: Date,
): Promise<void> {
  const rows = outgoing.flatMap(each => rowsOf(each, now));
  for (const batch of inBatches(rows)) {
    await queueInsert(tx, tx<OutboxRow>('outbox').insert(batch));
  }
}

function rowsOf(
  {
    pipelineId,
    entries,
    released = [],
    findings = [],
    resolutions = [],
    stagesWithFindings,
    alerts = [],
    isQuiet = false,
  }: Outgoing,
  now: Date,
): OutboxRow[] {
  const row = (
    kind: OutboxEntry['kind'],
    entry?: OutboxMessage,
  ): OutboxRow => ({
    id: newId(now),
    pipeline_id: pipelineId,
    kind,
    entry: entry ? toJson(entry) : null,
    created_at: now.getTime(),
    attempts: 0,
    lease_worker: null,
    due_at: null,
    reached: null,
    is_quiet: isQuiet,
  });
  const hasFindings = (stage?: string) =>
    !stage || (stagesWithFindings?.includes(stage) ?? true);
  return [
    ...entries.map(entry =>
      row('timeline', {
        ...toMessage(entry),
        ...(hasFindings(entry.stage) && { hasFindings: true }),
      }),
    ),
    ...[
      ...withResolutions(releaseEndings(released, now), resolutions, now),
      ...findings.map(finding => findingAlert(finding, now)),
      ...alerts,
    ].map(alert => row('notification', { ...alert, id: newId(now) })),
    ...(isQuiet ? [] : [row('signal')]),
  ];
}

/**
 * Adds the resolved problems to the alerts. If the stage also has a success alert, that
 * carries the resolution, because two separate notifications could be sent in either order.
 */
function withResolutions(
  endings: Alert[],
  resolutions: Resolution[],
  now: Date,
): Alert[] {
  const all = [...endings];
  for (const { stage, ...resolves } of resolutions) {
    const success = all.find(
      it => it.kind === 'release.succeeded' && it.stage === stage,
    );
    if (success) {
      success.resolves = resolves;
    } else {
      all.push(resolutionAlert({ stage, ...resolves }, now));
    }
  }
  return all;
}

export function resolutionAlert(
  { stage, ...resolves }: Resolution,
  now: Date,
): Alert {
  const at = now.toISOString();
  return {
    at,
    kind: 'problem.resolved',
    actor: 'promotions',
    stage,
    message: '',
    resolves,
  };
}

function findingAlert(
  { stage, ...data }: FindingNotification,
  now: Date,
): Alert {
  const { freight, promotionId, summary } = data.finding;
  return {
    at: now.toISOString(),
    kind: 'finding',
    actor: 'promotions',
    stage,
    freight: data.member ?? freight[0],
    promotionId,
    message: summary,
    data,
  };
}

/**
 * Creates one entry per promotion whose release has ended, so a set gets only
 * one.
 */
function releaseEndings(runs: StageRun[], now: Date): Alert[] {
  return [...new Map(runs.map(run => [promotionOfRun(run), run]))]
    .filter(([promotionId]) => promotionId !== undefined)
    .map(([promotionId, { stage, freight, state, message }]) => ({
      at: now.toISOString(),
      kind: state === 'Succeeded' ? 'release.succeeded' : 'release.superseded',
      actor: 'promotions',
      stage,
      freight,
      promotionId,
      message,
    }));
}

/**
 * Leases unclaimed entries for `leaseMs`, oldest first. Each change writes one
 * entry per timeline entry, one signal, and its notifications.
 *
 * Entries of one pipeline and kind stay in order: a newer entry waits while an
 * older one is leased or deferred. Notifications are exempt. If the batch is
 * full and includes quiet entries of a large rollout, up to `limit` more are
 * claimed from behind them.
 *
 * Claims are serialized, so that two workers cannot take entries out of order.
 */
export async function claimOutbox(
  tx: Knex,
  worker: string,
  now: Date,
  leaseMs: number,
  limit: number,
): Promise<OutboxEntry[]> {
  await lockExclusively(tx, 'outbox');
  const next = () => claimable(tx, now, limit);
  const take = (query: Knex.QueryBuilder) => {
    if (isPostgres(tx)) {
      query.forUpdate('waiting').skipLocked();
    }
    return tx<OutboxRow>('outbox')
      .whereIn('id', query.select('waiting.id'))
      .update({
        lease_worker: worker,
        due_at: leaseTime(tx, now, leaseMs),
        attempts: tx.raw('attempts + 1'),
      })
      .returning<ClaimedRow[]>([
        '*',
        tx.raw(
          '(select entity_ref from pipelines where pipelines.id = outbox.pipeline_id) as entity_ref',
        ),
      ]);
  };
  const rows = await take(next());
  if (rows.length === limit && rows.some(row => row.is_quiet)) {
    // Select by pipeline, so that a pipeline's own quiet entries still go
    // first.
    const urgent = next()
      .where('waiting.is_quiet', false)
      .select('waiting.pipeline_id');
    rows.push(...(await take(next().whereIn('waiting.pipeline_id', urgent))));
  }
  return rows.map(toEntry).sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Lets an idle sender avoid the transaction and the lock of a claim. */
export async function hasOutboxEntries(tx: Knex): Promise<boolean> {
  return (await tx('outbox').first('id')) !== undefined;
}

/** Selects the oldest due entries that are not blocked by an older one. */
function claimable(tx: Knex, now: Date, limit: number): Knex.QueryBuilder {
  const clock = leaseClock(tx, now);
  const urgent = tx('outbox').where('is_quiet', false).select('pipeline_id');
  return tx('outbox as waiting')
    .where(query =>
      query
        .where('waiting.is_quiet', false)
        .orWhere('waiting.created_at', '<=', now.getTime() - QUIET_DELAY_MS)
        .orWhereIn('waiting.pipeline_id', urgent),
    )
    .where(query =>
      query.whereNull('waiting.due_at').orWhere('waiting.due_at', '<=', clock),
    )
    .whereNotExists(
      tx('outbox as older')
        .whereRaw(
          "older.pipeline_id = waiting.pipeline_id and older.kind = waiting.kind and older.id < waiting.id and older.kind <> 'notification'",
        )
        .whereNotNull('older.due_at')
        .where('older.due_at', '>', clock)
        .select('older.id'),
    )
    .orderBy('waiting.id')
    .limit(limit);
}

/**
 * Records the audiences that a partially delivered notification has reached.
 */
export async function saveReachedAudiences(
  tx: Knex,
  id: string,
  audiences: string[],
): Promise<void> {
  await tx<OutboxRow>('outbox')
    .where({ id })
    .update({ reached: toJson(audiences) });
}

/** Deletes entries that were sent. */
export async function settleOutbox(tx: Knex, ids: string[]): Promise<void> {
  await tx<OutboxRow>('outbox')
    .where(keyIn(tx, 'id', ids))
    .delete();
}

/**
 * Schedules a retry after `delayMs`. `as` changes the kind of the entries, for
 * when only that part remains to be sent.
 */
export async function deferOutbox(
  tx: Knex,
  ids: string[],
  now: Date,
  delayMs: number,
  as?: 'notification',
): Promise<void> {
  await tx<OutboxRow>('outbox')
    .where(keyIn(tx, 'id', ids))
    .update({
      lease_worker: null,
      due_at: leaseTime(tx, now, delayMs),
      ...(as && { kind: as }),
    });
}

function toEntry(row: ClaimedRow): OutboxEntry {
  return compact({
    id: row.id,
    pipelineId: row.pipeline_id,
    entityRef: optional(row.entity_ref),
    kind: row.kind,
    entry: fromOptionalJson<OutboxMessage>(row.entry),
    createdAt: toIso(row.created_at),
    attempts: row.attempts,
    reached: fromOptionalJson<string[]>(row.reached),
  });
}

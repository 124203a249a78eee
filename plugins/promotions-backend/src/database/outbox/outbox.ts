import {
  StageRun,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import { Wait } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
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
import { OutboxEntry } from '../types';
import { oneAtATime } from '../pipelines/pipelineLinks';
import { add } from '../sql/batchedInserts';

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

/** Characters of a text of an entry's data that is kept. */
const SHORT = 200;

/** What follows from a change of a pipeline for the world outside. */
interface Outgoing {
  pipelineId: string;
  /** What was appended to the timeline. */
  entries: TimelineEntry[];
  /** What the pipeline begins to wait for. */
  begun?: Wait[];
  /** Runs that got through for the first time. */
  released?: StageRun[];
  /** Nobody waits for it: pages get no signal, and others' entries go first. */
  isQuiet?: boolean;
}

/** In the transaction of the changes. @internal */
export async function writeOutbox(
  tx: Knex,
  outgoing: Outgoing[],
  now: Date,
): Promise<void> {
  const rows = outgoing.flatMap(each => rowsOf(each, now));
  for (const batch of inBatches(rows)) {
    await add(tx, tx<OutboxRow>('outbox').insert(batch));
  }
}

function rowsOf(
  { pipelineId, entries, begun = [], released = [], isQuiet = false }: Outgoing,
  now: Date,
): OutboxRow[] {
  const row = (
    kind: OutboxEntry['kind'],
    entry?: TimelineEntry,
  ): OutboxRow => ({
    id: newId(now),
    pipeline_id: pipelineId,
    kind,
    entry: entry ? toJson({ ...entry, data: short(entry) }) : null,
    created_at: now.getTime(),
    attempts: 0,
    lease_worker: null,
    due_at: null,
    reached: null,
    is_quiet: isQuiet,
  });
  return [
    ...entries.map(entry => row('timeline', entry)),
    ...[...asked(begun, now), ...succeeded(released, now)].map(entry =>
      row('notification', entry),
    ),
    ...(isQuiet ? [] : [row('signal')]),
  ];
}

/**
 * What steps want to be sent on, and the members of sets; both are bounded.
 * Nothing else has it once the entry was archived.
 */
const SENT_ON: Readonly<Record<string, readonly string[]>> = {
  'step.notified': ['to', 'set'],
  'step.published': ['payload'],
  'stage.failed': ['members'],
  'rollback.refused': ['members'],
};

/** What is long, such as decisions, is read where it is needed. */
function short({ kind, data = {} }: TimelineEntry): TimelineEntry['data'] {
  const kept = Object.entries(data).filter(
    ([key, value]) =>
      SENT_ON[kind]?.includes(key) ||
      typeof value === 'number' ||
      typeof value === 'boolean' ||
      (typeof value === 'string' && value.length <= SHORT),
  );
  return kept.length > 0 ? Object.fromEntries(kept) : undefined;
}

/** One for each freight and stage, however many gates wait for people. */
function asked(begun: Wait[], now: Date): TimelineEntry[] {
  const waits = new Map(
    begun
      .filter(({ kind }) => kind === 'approval')
      .map(wait => [JSON.stringify([wait.stage, wait.freight]), wait]),
  );
  return [...waits.values()].map(({ stage, freight }) => ({
    id: newId(now),
    at: now.toISOString(),
    kind: 'approval.asked',
    actor: 'promotions',
    stage,
    freight,
    message: '',
  }));
}

/** The end of each release that a promotion began; of a set, once. */
function succeeded(runs: StageRun[], now: Date): TimelineEntry[] {
  return [...new Map(runs.map(run => [run.promotionId, run])).values()]
    .filter(({ promotionId }) => promotionId !== undefined)
    .map(({ stage, freight, promotionId, message }) => ({
      id: newId(now),
      at: now.toISOString(),
      kind: 'release.succeeded',
      actor: 'promotions',
      stage,
      freight,
      promotionId,
      message,
    }));
}

/**
 * Entries that nobody holds, oldest first, held for `leaseMs` by who asked.
 * Every change writes one for each of its timeline entries, one signal, and
 * a notification `approval.asked` for each freight that begins to wait for
 * people. Of a pipeline and kind nothing comes before what is older: while
 * that is held or deferred, the younger waits. Notifications wait for none.
 * Where the entries of a large roll-out are next, up to `limit` more come
 * from behind them.
 *
 * One claim at a time, so that nobody takes what is younger while somebody
 * else takes what is older.
 *
 * @internal
 */
export async function claimOutbox(
  tx: Knex,
  worker: string,
  now: Date,
  leaseMs: number,
  limit: number,
): Promise<OutboxEntry[]> {
  await oneAtATime(tx, 'outbox');
  const next = () => claimable(tx, now, limit);
  const take = (chosen: Knex.QueryBuilder) => {
    if (isPostgres(tx)) {
      chosen.forUpdate('waiting').skipLocked();
    }
    return tx<OutboxRow>('outbox')
      .whereIn('id', chosen.select('waiting.id'))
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
    // By pipeline, so that its own quiet entries still come first.
    const awaited = next()
      .where('waiting.is_quiet', false)
      .select('waiting.pipeline_id');
    rows.push(...(await take(next().whereIn('waiting.pipeline_id', awaited))));
  }
  return rows.map(toEntry).sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** The oldest that are due, and wait for no other. */
function claimable(tx: Knex, now: Date, limit: number): Knex.QueryBuilder {
  const clock = leaseClock(tx, now);
  return tx('outbox as waiting')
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

/** A notification was sent to these, and not to all. @internal */
export async function noteReached(
  tx: Knex,
  id: string,
  audiences: string[],
): Promise<void> {
  await tx<OutboxRow>('outbox')
    .where({ id })
    .update({ reached: toJson(audiences) });
}

/** They were sent. @internal */
export async function settleOutbox(tx: Knex, ids: string[]): Promise<void> {
  await tx<OutboxRow>('outbox').where(keyIn(tx, 'id', ids)).delete();
}

/**
 * They are to be tried again after that long. With `as` the rest of what was
 * to be sent is of that kind from then on.
 *
 * @internal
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
    entry: fromOptionalJson<TimelineEntry>(row.entry),
    createdAt: toIso(row.created_at),
    attempts: row.attempts,
    reached: fromOptionalJson<string[]>(row.reached),
  });
}

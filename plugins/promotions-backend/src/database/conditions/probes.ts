import { Knex } from 'knex';
import { leaseClock, leaseTime } from '../leases/leaseClock';
import { isPostgres, rowsOf, tableOfRows } from '../sql/dialect';
import { sortedBy } from '../sql/batchedReads';
import { Millis } from '../sql/rows';
import { ProbeRequest, ProbeClaim, ProbeOutcome, ProbeRef } from '../types';
import { WATCH_REVISION } from './watchRevision';

interface ClaimedRow {
  pipeline_id: string;
  key: string;
  failures: number;
  due_at: Millis;
  watch_revision: number;
}

interface WaitingRow {
  pipeline_id: string;
  key: string;
  in_ms: Millis;
}

/** Probes that have not run for this long are no longer watched. */
const PROBE_RETENTION_MS = 24 * 60 * 60_000;

/**
 * Claims the probes that are due, and returns the time until due for the
 * others, in input order. Uses the database clock on PostgreSQL.
 *
 * One conditional write covers the batch, so exactly one replica gets each
 * probe. A claim moves the due time to the end of the lease, so another replica
 * takes over if this one dies before it reports a result.
 */
export async function claimProbes(
  tx: Knex,
  probes: ProbeRequest[],
  now: Date,
): Promise<ProbeClaim[]> {
  const requested = tableOfRows(
    tx,
    'asked',
    ['pipeline_id', 'stage', 'key', 'definition', 'hold_ms'],
    inLockOrder(probes).map(
      ({ pipelineId, stage, key, definition, holdMs }) => [
        pipelineId,
        stage,
        key,
        definition,
        String(Math.round(holdMs)),
      ],
    ),
  );
  const clock = leaseClock(tx, now);
  const claimed = await rowsOf<ClaimedRow>(
    tx,
    // A changed definition is a new probe, which is due immediately.
    `insert into probes (pipeline_id, stage, key, definition, failures, due_at)
    select pipeline_id, stage, key, definition, 0, ? + cast(hold_ms as bigint)
    from ? where true
    on conflict (pipeline_id, key) do update set
      due_at = excluded.due_at,
      definition = excluded.definition,
      failures = case when probes.definition = excluded.definition
        then probes.failures else 0 end
    where probes.due_at <= ? or probes.definition <> excluded.definition
    returning pipeline_id, key, failures, due_at,
      (select ${WATCH_REVISION} from pipelines where id = probes.pipeline_id)
        as watch_revision`,
    [clock, requested, clock],
  );
  const claims = new Map<string, ProbeClaim>(
    claimed.map(row => [
      nameOf(row.pipeline_id, row.key),
      {
        hold: Number(row.due_at),
        failures: row.failures,
        watchRevision: row.watch_revision,
      },
    ]),
  );
  const others = probes.filter(
    ({ pipelineId, key }) => !claims.has(nameOf(pipelineId, key)),
  );
  for (const row of await readDueTimes(tx, others, clock)) {
    claims.set(nameOf(row.pipeline_id, row.key), {
      dueInMs: Math.max(0, Number(row.in_ms)),
    });
  }
  return probes.map(
    ({ pipelineId, key }) =>
      claims.get(nameOf(pipelineId, key)) ?? { dueInMs: 0 },
  );
}

async function readDueTimes(
  tx: Knex,
  probes: ProbeRequest[],
  clock: Knex.Raw,
): Promise<WaitingRow[]> {
  return probes.length === 0
    ? []
    : rowsOf<WaitingRow>(
        tx,
        `select probes.pipeline_id, probes.key, probes.due_at - ? as in_ms
        from ? join probes
          on probes.pipeline_id = asked.pipeline_id and probes.key = asked.key`,
        [
          clock,
          tableOfRows(tx, 'asked', ['pipeline_id', 'key'], probes.map(keyOf)),
        ],
      );
}

/**
 * Updates the due time and failure count. Only needed if they differ from the
 * claim, whose lease lasts until the next poll.
 *
 * Skips probes that have since been made due or claimed by another replica.
 */
export async function settleProbes(
  tx: Knex,
  settled: ProbeOutcome[],
  now: Date,
): Promise<void> {
  const rows = inLockOrder(settled).map(probe => [
    ...keyOf(probe),
    ...[probe.hold, probe.failures, Math.round(probe.inMs)].map(String),
  ]);
  await tx.raw(
    `with held as (
      select probes.pipeline_id, probes.key,
        cast(settled.failures as integer) as failures,
        cast(settled.in_ms as bigint) as in_ms
      from ? join probes
        on probes.pipeline_id = settled.pipeline_id and probes.key = settled.key
      where probes.due_at = cast(settled.hold as bigint)
      ${lockClause(tx)}
    )
    update probes set failures = held.failures, due_at = ? + held.in_ms
    from held
    where probes.pipeline_id = held.pipeline_id and probes.key = held.key`,
    [
      tableOfRows(
        tx,
        'settled',
        ['pipeline_id', 'key', 'hold', 'failures', 'in_ms'],
        rows,
      ),
      leaseClock(tx, now),
    ],
  );
}

type ProbeKey = Pick<ProbeRef, 'pipelineId' | 'key'>;

function keyOf({ pipelineId, key }: ProbeKey): string[] {
  return [pipelineId, key];
}

function nameOf(...key: string[]): string {
  return key.join(' ');
}

/**
 * Sorts probes so that replicas lock rows in the same order and cannot
 * deadlock.
 */
function inLockOrder<P extends ProbeKey>(probes: P[]): P[] {
  return sortedBy(probes, ['pipelineId', 'key']);
}

/** Like `inLockOrder`, for rows selected by a query. */
function lockClause(tx: Knex): string {
  return isPostgres(tx)
    ? 'order by probes.pipeline_id, probes.key for update of probes'
    : '';
}

/** Makes all probes of the stages due immediately, including those in progress. */
export async function makeProbesDue(
  tx: Knex,
  stages: ReadonlyArray<{ pipelineId: string; stage: string }>,
  now: Date,
): Promise<void> {
  const rows = stages.map(({ pipelineId, stage }) => [pipelineId, stage]);
  const woken = tableOfRows(tx, 'woken', ['pipeline_id', 'stage'], rows);
  const clock = leaseClock(tx, now);
  await tx.raw(
    `with later as (
      select pipeline_id, key from probes
      where (pipeline_id, stage) in (select pipeline_id, stage from ?)
        and due_at > ?
      ${lockClause(tx)}
    )
    update probes set due_at = ? from later
    where probes.pipeline_id = later.pipeline_id and probes.key = later.key`,
    [woken, clock, clock],
  );
}

/** Deletes probes that have not run for a day. */
export async function deleteStaleProbes(tx: Knex, now: Date): Promise<void> {
  await tx('probes')
    .where('due_at', '<', leaseTime(tx, now, -PROBE_RETENTION_MS))
    .delete();
}

import { Knex } from 'knex';
import { pendingEvents } from './events/events';
import { newReports } from './events/reports';
import { leaseExpired, WORK } from './leases/leases';
import { QUIET_DELAY_MS } from './outbox/outbox';
import { IS_FAILING, selectDuePipelines } from './scheduling/passes';
import { Millis, toOptionalIso } from './sql/rows';

interface Waiting {
  waiting: number;
  since: Millis | null;
}

/** Returns the size and oldest entry of each backlog. */
export async function readLag(
  tx: Knex,
  now: Date,
): Promise<{
  duePipelines: number;
  oldestDueAt?: string;
  /** The due pipelines whose last pass has failed. */
  failingPipelines: number;
  claimableWork: number;
  oldestClaimableAt?: string;
  outbox: number;
  oldestOutboxAt?: string;
  pendingEvents: number;
  oldestEventAt?: string;
}> {
  const pipelines = await measure(tx, selectDuePipelines(tx, now), 'wake_at');
  // An idle backend has nothing due, and needs no second query.
  const failingPipelines =
    pipelines.waiting > 0 ? await countFailing(tx, now) : 0;
  const promotions = await measure(
    tx,
    claimable(tx, 'promotion', now),
    // With neither a lease nor a wake-up time, it has been waiting since it
    // started.
    'coalesce(lease_until, wake_at, started_at)',
  );
  const tasks = await measure(
    tx,
    claimable(tx, 'task', now),
    'coalesce(lease_until, wake_at, started_at, created_at)',
  );
  const outbox = await measure(
    tx,
    tx('outbox'),
    `created_at + case when is_quiet then ${QUIET_DELAY_MS} else 0 end`,
  );
  const events = await measure(tx, pendingEvents(tx), 'e.received_at');
  const reports = await measure(tx, newReports(tx), 'e.received_at');
  return {
    duePipelines: pipelines.waiting,
    oldestDueAt: toOptionalIso(pipelines.since),
    failingPipelines,
    claimableWork: promotions.waiting + tasks.waiting,
    oldestClaimableAt: toOptionalIso(earliest([promotions.since, tasks.since])),
    outbox: outbox.waiting,
    oldestOutboxAt: toOptionalIso(outbox.since),
    pendingEvents: events.waiting + reports.waiting,
    oldestEventAt: toOptionalIso(earliest([events.since, reports.since])),
  };
}

async function countFailing(tx: Knex, now: Date): Promise<number> {
  const [{ count }] = await selectDuePipelines(tx, now)
    .whereRaw(IS_FAILING)
    .count({ count: '*' });
  return Number(count);
}

function claimable(
  tx: Knex,
  kind: keyof typeof WORK,
  now: Date,
): Knex.QueryBuilder {
  const { table, isOpen } = WORK[kind];
  return tx(table)
    .whereRaw(isOpen)
    .where(query =>
      query.whereNull('wake_at').orWhere('wake_at', '<=', now.getTime()),
    )
    .where(leaseExpired(tx, now));
}

async function measure(
  tx: Knex,
  query: Knex.QueryBuilder,
  since: string,
): Promise<Waiting> {
  const [row] = await query.select<
    Array<{ waiting: Millis; since: Millis | null }>
  >(tx.raw(`count(*) as waiting, min(${since}) as since`));
  return { waiting: Number(row.waiting), since: row.since };
}

function earliest(instants: Array<Millis | null>): Millis | null {
  const known = instants.flatMap(at => (at === null ? [] : [Number(at)]));
  return known.length > 0 ? Math.min(...known) : null;
}

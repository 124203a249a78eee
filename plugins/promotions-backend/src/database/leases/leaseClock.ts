import { Knex } from 'knex';
import { isPostgres } from '../sql/dialect';

/**
 * The current time for all leases, in milliseconds. On PostgreSQL it is the
 * database's clock, because the clocks of replicas may differ by more than the
 * length of a lease. On SQLite it is `now`.
 */
export function leaseClock(knex: Knex, now: Date): Knex.Raw {
  return isPostgres(knex)
    ? knex.raw('(extract(epoch from clock_timestamp()) * 1000)::bigint')
    : knex.raw('?', [now.getTime()]);
}

/** The time `ms` from now by {@link leaseClock}. */
export function leaseTime(knex: Knex, now: Date, ms: number): Knex.Raw {
  return knex.raw('? + cast(? as bigint)', [
    leaseClock(knex, now),
    Math.round(ms),
  ]);
}

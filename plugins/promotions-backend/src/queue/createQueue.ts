import { isPostgres } from '../database/sql/dialect';
import { InProcessQueue } from './InProcessQueue';
import { PgBossQueue } from './pgboss/PgBossQueue';
import { QueueOptions } from './QueueOptions';
import { WorkQueue } from './WorkQueue';

/**
 * Creates the queue for the database: shared between replicas on PostgreSQL,
 * in-process on SQLite.
 */
export async function createQueue(options: QueueOptions): Promise<WorkQueue> {
  const knex = await options.database.getClient();
  return isPostgres(knex)
    ? PgBossQueue.create(options)
    : new InProcessQueue(options);
}

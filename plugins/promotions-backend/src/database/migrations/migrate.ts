import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { Knex } from 'knex';
import { isPostgres } from '../sql/dialect';

export function migrationsDirectory(): string {
  return resolvePackagePath(
    '@promotions/backstage-plugin-promotions-backend',
    'migrations',
  );
}

/**
 * Runs pending migrations. On PostgreSQL, an advisory lock serializes replicas
 * that start at the same time. Knex's own lock is not enough: its table is
 * created without locking, and the lock survives a killed process.
 */
export async function migrate(knex: Knex): Promise<void> {
  const config = { directory: migrationsDirectory() };
  if (!isPostgres(knex)) {
    await knex.migrate.latest(config);
    return;
  }
  await knex.transaction(async tx => {
    await tx.raw("select pg_advisory_xact_lock(hashtext('promotions'))");
    await tx.migrate.latest(config);
  });
}

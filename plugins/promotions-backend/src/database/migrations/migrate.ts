import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { Knex } from 'knex';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { currentBuild } from '../../lib/build';
import { isPostgres } from '../sql/dialect';
import { retryOnConflict } from '../sql/retry';

/**
 * Ends the name of a migration after which earlier versions cannot use the
 * database. The name is all that those versions know about it.
 */
const INCOMPATIBLE_SUFFIX = '.incompatible.js';

export function migrationsDirectory(): string {
  return resolvePackagePath(
    '@promotions/backstage-plugin-promotions-backend',
    'migrations',
  );
}

async function listApplied(knex: Knex): Promise<string[]> {
  return (await knex.schema.hasTable('knex_migrations'))
    ? knex('knex_migrations').pluck('name')
    : [];
}

/** Throws if the database lacks a migration of this version. */
export async function assertMigrated(knex: Knex): Promise<void> {
  const applied = await listApplied(knex);
  const pending = readdirSync(migrationsDirectory())
    .sort()
    .find(name => name.endsWith('.js') && !applied.includes(name));
  if (pending) {
    throw new Error(
      `The database needs migrations, beginning with ${pending}. Start once without \`skipMigrations\` in backend.database.`,
    );
  }
}

/** Throws if a later version has made the database unusable for this one. */
export async function assertCompatibleSchema(knex: Knex): Promise<void> {
  const unknown = (await listApplied(knex))
    .filter(name => name.endsWith(INCOMPATIBLE_SUFFIX))
    .find(name => !existsSync(join(migrationsDirectory(), name)));
  if (unknown) {
    const { version } = currentBuild();
    throw new Error(
      `Promotions ${version} cannot use this database, because a later version has applied the migration ${unknown}. Run that version, or restore a backup from before the upgrade.`,
    );
  }
}

/**
 * Runs pending migrations, and accepts those of later versions. On PostgreSQL,
 * an advisory lock serializes replicas that start at the same time. Knex's own
 * lock is not enough: its table is created without locking, and the lock
 * survives a killed process.
 */
export async function migrate(knex: Knex): Promise<void> {
  const config = {
    directory: migrationsDirectory(),
    disableMigrationsListValidation: true,
  };
  if (!isPostgres(knex)) {
    await knex.migrate.latest(config);
    return;
  }
  // During a rolling update, a migration can deadlock with a running replica. For
  // example, it has altered `verifications` and waits for `policies`, while the
  // replica reads those tables in the opposite order.
  await retryOnConflict(() =>
    knex.transaction(async tx => {
      await tx.raw("select pg_advisory_xact_lock(hashtext('promotions'))");
      await tx.migrate.latest(config);
    }),
  );
}

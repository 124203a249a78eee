import { LoggerService } from '@backstage/backend-plugin-api';
import { Knex } from 'knex';
import { fromKnex, PgBoss } from 'pg-boss';
import { WakeRef } from '../../database/Store';

/** The pg-boss queue names. */
export const QUEUES: Record<WakeRef['kind'], string> = {
  pipeline: 'passes',
  promotion: 'promotions',
  task: 'tasks',
  train: 'trains',
};

const SETTINGS = {
  // The scan recovers failed and abandoned work from the store.
  retryLimit: 0,
  // The minimum that pg-boss allows.
  heartbeatSeconds: 10,
  // The maximum that pg-boss allows. Work has its own timeouts.
  expireInSeconds: 24 * 60 * 60,
  deleteAfterSeconds: 60 * 60,
  retentionSeconds: 24 * 60 * 60,
  notify: true,
};

/** How often to check for jobs with an expired heartbeat. */
const SUPERVISE_SECONDS = 5;

/**
 * Starts pg-boss on the plugin's connection pool, with a separate schema and
 * one queue for each kind of work.
 */
export async function startBoss(options: {
  knex: Knex;
  /** Defaults to a name derived from the plugin's schema. */
  schema?: string;
  /** Whether to create and migrate the tables. */
  migrate: boolean;
  logger: LoggerService;
}): Promise<{
  boss: PgBoss;
  schema: string;
  /** The NOTIFY channel for new jobs. The payload is the queue name. */
  channel: string;
}> {
  const { knex, migrate, logger } = options;
  let channel = '';
  const schema = options.schema ?? (await defaultSchema(knex));
  const createSchema = migrate && !(await hasSchema(knex, schema));
  if (createSchema) {
    await assertMayCreateSchema(knex, schema);
  }
  const boss = new PgBoss({
    db: {
      ...fromKnex(knex),
      // Only capture the channel name; the caller listens to it.
      listen: async name => {
        channel = name;
        return { close: async () => undefined };
      },
    },
    useListenNotify: true,
    schema: /^[a-z_][a-z0-9_]*$/.test(schema) ? schema : `"${schema}"`,
    migrate,
    createSchema,
    schedule: false,
    superviseIntervalSeconds: SUPERVISE_SECONDS,
    monitorIntervalSeconds: SUPERVISE_SECONDS,
    maintenanceIntervalSeconds: 10 * 60,
  });
  boss.on('error', error =>
    logger.warn('pg-boss maintenance failed; retrying', error),
  );
  boss.on('warning', ({ message }) => logger.warn(`pg-boss: ${message}`));
  // Serialize replicas that start at the same time.
  await knex.transaction(async tx => {
    await tx.raw("select pg_advisory_xact_lock(hashtext('promotions-queue'))");
    await boss.start();
    await ensureQueues(boss);
  });
  return { boss, schema, channel };
}

/** Creates missing queues. */
export async function ensureQueues(
  boss: Pick<PgBoss, 'getQueues' | 'createQueue'>,
): Promise<void> {
  const names = Object.values(QUEUES);
  const known = new Set((await boss.getQueues(names)).map(({ name }) => name));
  for (const name of names.filter(n => !known.has(n))) {
    // `short` queues at most one job per ID, and the fetch ensures that only
    // one runs. The `stately` policy does both, but lets one blocked job delay
    // all others.
    await boss.createQueue(name, { policy: 'short', ...SETTINGS });
  }
}

/** A database that is dedicated to the plugin uses the schema `public`. */
async function defaultSchema(knex: Knex): Promise<string> {
  const { rows } = await knex.raw('select current_schema() as name');
  const name: string | null = rows[0].name;
  return name === null || name === 'public'
    ? 'promotions_queue'
    : `${name}_queue`;
}

async function hasSchema(knex: Knex, schema: string): Promise<boolean> {
  const { rows } = await knex.raw(
    'select 1 from pg_namespace where nspname = ?',
    [schema],
  );
  return rows.length > 0;
}

/** pg-boss would fail with its whole migration script as the message. */
async function assertMayCreateSchema(knex: Knex, schema: string) {
  const { rows } = await knex.raw(
    "select current_user as role, has_database_privilege(current_database(), 'create') as allowed",
  );
  const [{ role, allowed }] = rows;
  if (!allowed) {
    throw new Error(
      `The database role ${role} may not create the schema ${schema} for the queue: create it with that role as its owner, or name an existing one in promotions.queue.schema.`,
    );
  }
}

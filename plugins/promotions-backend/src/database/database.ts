import { DatabaseService } from '@backstage/backend-plugin-api';
import { DeclarationsOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { setImmediate } from 'node:timers/promises';
import { Environments } from '../outbound/environments/Environments';
import { assertSupported, isPostgres } from './sql/dialect';
import { takeDue } from './scheduling/due';
import { withUrgency } from './scheduling/urgency';
import { toStoreError } from './sql/errors';
import { assertCompatibleSchema, migrate } from './migrations/migrate';
import { EnvironmentsFrom, provideContext } from './transactionContext';
import { Enqueue } from './types';
import { listEnvironments } from './tables/environments';

/** The plugin's database connection and its transaction helpers. */
export class Database {
  private constructor(
    private readonly knex: Knex,
    private readonly environmentsFrom: EnvironmentsFrom,
    private readonly runnerOf: DeclarationsOf,
    private readonly enqueue?: Enqueue,
  ) {}

  /** Connects and runs migrations, unless they are disabled. */
  static async connect({
    database,
    enqueue,
    environmentsFrom = stored => new Environments(stored),
    runnerOf = () => undefined,
  }: {
    database: DatabaseService;
    enqueue?: Enqueue;
    environmentsFrom?: EnvironmentsFrom;
    runnerOf?: DeclarationsOf;
  }): Promise<Database> {
    const knex = await database.getClient();
    assertSupported(knex);
    if (!isPostgres(knex)) {
      await enableWriteAheadLog(knex);
    }
    await assertCompatibleSchema(knex);
    if (!database.migrations?.skip) {
      await migrate(knex);
    }
    return new Database(knex, environmentsFrom, runnerOf, enqueue);
  }

  /**
   * Runs `work` against a consistent snapshot. On SQLite, which has a single
   * connection, every transaction is consistent.
   */
  async read<T>(work: (tx: Knex.Transaction) => Promise<T>): Promise<T> {
    return this.transaction(
      work,
      isPostgres(this.knex)
        ? { isolationLevel: 'repeatable read', readOnly: true }
        : {},
    );
  }

  /** Runs a single statement, which needs no explicit transaction. */
  async single<T>(work: (knex: Knex) => Promise<T>): Promise<T> {
    await this.yieldToEventLoop();
    try {
      return await work(this.knex);
    } catch (error) {
      throw toStoreError(error);
    }
  }

  /**
   * Runs `work` atomically. Work that it makes due is processed after the
   * commit.
   */
  async write<T>(work: (tx: Knex.Transaction) => Promise<T>): Promise<T> {
    return this.transaction(async tx => {
      provideContext(tx, {
        environments: async () =>
          this.environmentsFrom(await listEnvironments(tx)),
        runnerOf: this.runnerOf,
      });
      const result = await work(tx);
      const due = takeDue(tx);
      if (due.length > 0) {
        await this.enqueue?.(tx, await withUrgency(tx, due));
      }
      return result;
    }, {});
  }

  private async transaction<T>(
    work: (tx: Knex.Transaction) => Promise<T>,
    config: Knex.TransactionConfig,
  ): Promise<T> {
    await this.yieldToEventLoop();
    try {
      return await this.knex.transaction(work, config);
    } catch (error) {
      throw toStoreError(error);
    }
  }

  /**
   * SQLite is synchronous, so back-to-back queries would starve requests and
   * timers.
   */
  private async yieldToEventLoop(): Promise<void> {
    if (!isPostgres(this.knex)) {
      await setImmediate();
    }
  }
}

/**
 * Enables the write-ahead log, so that a commit syncs to disk once instead of
 * several times. Commits remain durable. Has no effect if the database is in
 * memory or in use by another process.
 */
async function enableWriteAheadLog(knex: Knex): Promise<void> {
  await knex.raw('pragma journal_mode = wal').catch(() => undefined);
  await knex.raw('pragma synchronous = full');
}

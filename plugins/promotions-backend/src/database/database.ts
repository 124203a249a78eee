import { DatabaseService } from '@backstage/backend-plugin-api';
import { Knex } from 'knex';
import { setImmediate } from 'node:timers/promises';
import { assertSupported, isPostgres } from './sql/dialect';
import { takeDue } from './scheduling/due';
import { toStoreError } from './sql/errors';
import { placeStoredFreight } from './freight/freightOrder';
import { migrate } from './migrations/migrate';
import { isNotPrepared, prepareWithin } from './sql/preparedStatements';
import { Enqueue } from './types';

/**
 * The database of the plugin, and the transactions that the store works in.
 *
 * @internal
 */
export class Database {
  /** Whether the connections keep what was prepared; PostgreSQL only. */
  #prepares = true;

  private constructor(
    private readonly knex: Knex,
    private readonly enqueue?: Enqueue,
  ) {}

  /** Connects, and brings the schema up to date unless migrations are switched off. */
  static async connect({
    database,
    enqueue,
  }: {
    database: DatabaseService;
    enqueue?: Enqueue;
  }): Promise<Database> {
    const knex = await database.getClient();
    assertSupported(knex);
    if (!isPostgres(knex)) {
      await commitQuickly(knex);
    }
    if (!database.migrations?.skip) {
      await migrate(knex);
    }
    await placeStoredFreight(knex);
    return new Database(knex, enqueue);
  }

  /**
   * Everything that `work` reads is of one instant. On SQLite, where there is
   * one connection, any transaction is.
   */
  async read<T>(work: (tx: Knex.Transaction) => Promise<T>): Promise<T> {
    if (!isPostgres(this.knex)) {
      return this.transaction(work, {});
    }
    const prepares = this.#prepares;
    const read = (prepare: boolean) =>
      this.transaction(
        tx => {
          if (prepare) {
            prepareWithin(tx);
          }
          return work(tx);
        },
        { isolationLevel: 'repeatable read', readOnly: true },
      );
    try {
      return await read(prepares);
    } catch (error) {
      if (!prepares || !isNotPrepared(error)) {
        throw error;
      }
      this.#prepares = false;
      return read(false);
    }
  }

  /** For what is one statement, and so a transaction by itself. */
  async single<T>(work: (knex: Knex) => Promise<T>): Promise<T> {
    await this.letOthersIn();
    try {
      return await work(this.knex);
    } catch (error) {
      throw toStoreError(error);
    }
  }

  /**
   * All that `work` writes is written, or nothing; what it makes due is looked
   * at after the commit.
   */
  async write<T>(work: (tx: Knex.Transaction) => Promise<T>): Promise<T> {
    return this.transaction(async tx => {
      const result = await work(tx);
      const due = takeDue(tx);
      if (due.length > 0) {
        await this.enqueue?.(tx, due);
      }
      return result;
    }, {});
  }

  private async transaction<T>(
    work: (tx: Knex.Transaction) => Promise<T>,
    config: Knex.TransactionConfig,
  ): Promise<T> {
    await this.letOthersIn();
    try {
      return await this.knex.transaction(work, config);
    } catch (error) {
      throw toStoreError(error);
    }
  }

  /**
   * SQLite answers within the process and at once: work upon work would keep
   * the process from everything else, requests and timers, until all is done.
   */
  private async letOthersIn(): Promise<void> {
    if (!isPostgres(this.knex)) {
      await setImmediate();
    }
  }
}

/**
 * With a log of what was written, a commit waits for the disk once rather than
 * several times. It still waits: of what was stored, nothing gets lost. Where
 * there is no file, or somebody else is using it, all stays as it is.
 */
async function commitQuickly(knex: Knex): Promise<void> {
  await knex.raw('pragma journal_mode = wal').catch(() => undefined);
  await knex.raw('pragma synchronous = full');
}

import { mockServices } from '@backstage/backend-test-utils';
import { Knex } from 'knex';
import { TestDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { WakeRef } from '../../database/Store';
import { createQueue } from '../createQueue';
import { DueWork, WorkHandlers, WorkQueue } from '../WorkQueue';

/** One call of a handler. */
export interface Run {
  replica: number;
  kind: WakeRef['kind'];
  id: string;
  at: number;
}

/** The body of the bench's handlers. */
export type HandlerBody = (
  ref: WakeRef & { replica: number },
) => Promise<string | undefined | void>;

/** How long to wait before asserting that nothing else happens. */
export const SETTLE_MS = 300;

/** Queue replicas on one database, with a table of due work. */
export class QueueBench {
  readonly runs: Run[] = [];
  readonly woken: string[] = [];
  readonly queues: WorkQueue[] = [];
  readonly logger = mockServices.logger.mock();
  /** Runs for each item of work, which is then no longer due. */
  onRun: HandlerBody = async () => undefined;
  readonly #running = new Map<string, number>();
  /** How often something ran twice at once. */
  overlaps = 0;

  private constructor(readonly database: TestDatabase) {}

  static async create(database: TestDatabase): Promise<QueueBench> {
    await database.knex.schema.createTable('due_things', table => {
      table.text('kind').notNullable();
      table.text('id').notNullable();
      table.bigInteger('at').notNullable();
      table.primary(['kind', 'id']);
    });
    return new QueueBench(database);
  }

  /** A replica with a queue of its own that has not started yet. */
  async replica(
    options: {
      database?: TestDatabase;
      listen?: boolean;
      scanIntervalMs?: number;
    } = {},
  ): Promise<{ queue: WorkQueue; start(concurrency?: number): Promise<void> }> {
    const { database: given, ...rest } = options;
    const database =
      given ??
      (this.queues.length === 0
        ? this.database
        : await this.database.replica());
    const queue = await createQueue({
      database: database.database,
      logger: this.logger,
      now: () => new Date(),
      listen: true,
      pollIntervalMs: 500,
      scanIntervalMs: 60_000,
      ...rest,
    });
    const replica = this.queues.push(queue) - 1;
    return {
      queue,
      start: async (concurrency = 2) => {
        let scans = 0;
        queue.start({
          due: dueOf(database.knex, () => scans++),
          handlers: this.#handlers(replica, database.knex, concurrency),
        });
        // On PostgreSQL, the queue scans a second time once it is listening.
        const listens = database.client === 'pg' && options.listen !== false;
        await until(() => scans >= (listens ? 2 : 1));
      },
    };
  }

  /** A running replica that has finished its first scan. */
  async started(
    options?: Parameters<QueueBench['replica']>[0] & { concurrency?: number },
  ): Promise<WorkQueue> {
    const { queue, start } = await this.replica(options);
    await start(options?.concurrency);
    return queue;
  }

  /** Stores the work as due at that time. */
  async due(
    { kind, id }: WakeRef,
    at: number = Date.now(),
    knex: Knex = this.database.knex,
  ) {
    await knex('due_things')
      .insert({ kind, id, at })
      .onConflict(['kind', 'id'])
      .merge();
  }

  /** Stores the due time and enqueues in one transaction, like the store. */
  async enqueue(queue: WorkQueue, ...refs: WakeRef[]) {
    await this.database.knex.transaction(async tx => {
      for (const ref of refs) {
        await this.due(ref, Date.now(), tx);
      }
      await queue.enqueue(tx, refs);
    });
  }

  /** Blocks the handlers, or those of one kind, until the gate is opened. */
  gate(kind?: WakeRef['kind']): { open(): void } {
    let open = () => {};
    const opened = new Promise<void>(resolve => {
      open = resolve;
    });
    this.onRun = async ref =>
      kind === undefined || ref.kind === kind ? opened : undefined;
    return { open };
  }

  ids(): string[] {
    return this.runs.map(({ id }) => id);
  }

  async stop() {
    await Promise.all(this.queues.map(queue => queue.stop()));
  }

  #handlers(replica: number, knex: Knex, concurrency: number): WorkHandlers {
    const handler = (kind: WakeRef['kind']) => ({
      concurrency,
      run: async (id: string) => {
        const key = `${kind} ${id}`;
        const running = (this.#running.get(key) ?? 0) + 1;
        this.overlaps += running > 1 ? 1 : 0;
        this.#running.set(key, running);
        this.runs.push({ replica, kind, id, at: Date.now() });
        try {
          const began = Date.now();
          const next = await this.onRun({ replica, kind, id });
          await knex('due_things')
            .where({ kind, id })
            .where('at', '<=', began)
            .delete();
          return next ?? undefined;
        } finally {
          this.#running.set(key, (this.#running.get(key) ?? 1) - 1);
        }
      },
      woken: (id: string) => {
        this.woken.push(`${replica} ${kind} ${id}`);
      },
    });
    return {
      pipeline: handler('pipeline'),
      promotion: handler('promotion'),
      task: handler('task'),
      train: handler('train'),
    };
  }
}

function dueOf(knex: Knex, onScanned: () => void): DueWork {
  return {
    due: async (now, limit) =>
      knex('due_things')
        .where('at', '<=', now.getTime())
        .orderBy('at')
        .limit(limit)
        .select('kind', 'id'),
    nextDueAt: async now => {
      const row = await knex('due_things')
        .where('at', '>', now.getTime())
        .orderBy('at')
        .first('at');
      onScanned();
      return row && new Date(Number(row.at)).toISOString();
    },
  };
}

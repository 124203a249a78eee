import { Knex } from 'knex';
import { PgBoss } from 'pg-boss';
import { WakeRef, WorkRef } from '../../database/Store';
import { DueWorkScanner } from '../DueWorkScanner';
import { QueueOptions } from '../QueueOptions';
import { DueWork, WorkHandlers, WorkQueue } from '../WorkQueue';
import { ensureQueues, QUEUES, startBoss } from './boss';
import { Broadcast, Message } from './Broadcast';
import { Jobs } from './Jobs';
import { WorkerPool } from './WorkerPool';
import { Listener } from './Listener';

const HEARTBEAT_MS = 3_000;
/** Maximum jitter for replicas that did not write the due time themselves. */
const MAX_JITTER_MS = 50;
/**
 * Above this many items, trigger a scan instead of inserting jobs one by one.
 */
const MAX_ENQUEUE_SIZE = 100;

/**
 * A queue shared between replicas, backed by pg-boss in the plugin's database.
 * A job is inserted in the transaction that makes the work due, or after the
 * commit if one is already queued. The tables can be emptied at any time: the
 * next scan recovers due work from the store.
 */
export class PgBossQueue implements WorkQueue {
  readonly #scanner: DueWorkScanner;
  readonly #broadcast: Broadcast;
  readonly #jobs: Jobs;
  readonly #woken = new Map<string, WakeRef>();
  #pools?: Record<WakeRef['kind'], WorkerPool>;
  #timers: NodeJS.Timeout[] = [];

  private constructor(
    private readonly options: QueueOptions & {
      knex: Knex;
      boss: PgBoss;
      schema: string;
      channel: string;
      listener: Listener | undefined;
    },
  ) {
    const { boss, channel, listener } = options;
    this.#jobs = new Jobs(boss);
    this.#broadcast = new Broadcast(options);
    this.#scanner = new DueWorkScanner({
      ...options,
      intervalMs: options.scanIntervalMs,
      spreadMs: MAX_JITTER_MS,
      found: async work => {
        await this.#jobs.insert(work);
        this.#pull();
      },
    });
    listener?.subscribe({
      channel,
      onNotification: queue => this.#pull(queue),
      connected: () => this.#pull(),
    });
    listener?.subscribe({
      channel: this.#broadcast.channel,
      onNotification: payload => this.#onMessage(this.#broadcast.read(payload)),
      connected: () => this.scanNow(),
    });
  }

  /** Initializes pg-boss. No jobs are fetched until `start`. */
  static async create(options: QueueOptions): Promise<PgBossQueue> {
    const { database, logger } = options;
    const knex = await database.getClient();
    // A dedicated connection with the same settings as the pool.
    const connect = () => knex.client.acquireRawConnection();
    const notify = (channel: string) =>
      knex.raw("select pg_notify(?, '')", [channel]);
    const listener = options.listen
      ? new Listener({ connect, notify, logger })
      : undefined;
    const started = await startBoss({
      ...options,
      knex,
      migrate: !database.migrations?.skip,
    });
    return new PgBossQueue({ ...options, ...started, knex, listener });
  }

  readonly enqueue = async (tx: Knex.Transaction, due: WakeRef[]) => {
    const many = due.length > MAX_ENQUEUE_SIZE;
    let again: WakeRef[] = [];
    if (many) {
      await this.#broadcast.send({ look: true }, tx);
    } else {
      again = await this.#jobs.insertWithin(tx, due);
    }
    const work = due.filter(isWork);
    if (work.length > 0 && !many) {
      await this.#broadcast.send({ woken: work }, tx);
    }
    tx.executionPromise.then(
      () => {
        work.forEach(ref => this.#pools?.[ref.kind].woken(ref.id));
        again.forEach(ref => this.#insertSoon(ref));
        if (many) {
          this.scanNow();
        } else if (!this.options.listener?.listening) {
          this.#pull();
        }
      },
      // Rolled back. The owner of the transaction gets the error.
      () => undefined,
    );
  };

  start({ due, handlers }: { due: DueWork; handlers: WorkHandlers }) {
    const { logger, pollIntervalMs } = this.options;
    const pool = (kind: WakeRef['kind']) =>
      new WorkerPool({
        boss: this.options.boss,
        queue: QUEUES[kind],
        kind,
        handler: handlers[kind],
        logger,
        onReschedule: at => this.schedule(at),
        onHandOver: (work, at) => this.#handOver(work, at),
        drained: () => this.#scanner.drained(),
      });
    this.#pools = {
      pipeline: pool('pipeline'),
      promotion: pool('promotion'),
      task: pool('task'),
      train: pool('train'),
    };
    const pools = Object.values(this.#pools);
    pools.forEach(each => each.start());
    this.options.listener?.start();
    this.#scanner.start(due);
    this.#timers = [
      setInterval(
        () => !this.options.listener?.listening && this.#pull(),
        pollIntervalMs,
      ),
      setInterval(() => void this.#maintain(), this.options.scanIntervalMs),
      setInterval(
        () => pools.forEach(each => void each.heartbeat()),
        HEARTBEAT_MS,
      ),
    ];
  }

  async stop() {
    const { logger } = this.options;
    const pools = Object.values(this.#pools ?? {});
    await Promise.all([
      this.#scanner.stop(),
      ...pools.map(pool => pool.stop()),
    ]);
    this.#timers.forEach(timer => clearInterval(timer));
    try {
      // Jobs that were blocked by work on this replica can run now.
      await this.#broadcast.send({ pull: true });
    } catch (error) {
      logger.debug('Failed to notify other replicas', error as Error);
    }
    await this.options.listener?.stop();
    await this.options.boss.stop({ graceful: false, close: false });
  }

  wake(work: WakeRef) {
    if (isWork(work)) {
      this.#pools?.[work.kind].woken(work.id);
    }
    this.#insertSoon(work);
  }

  #insertSoon(work: WakeRef) {
    if (this.#woken.size === 0) {
      setImmediate(() => void this.#flush());
    }
    this.#woken.set(`${work.kind} ${work.id} ${!!work.isUrgent}`, work);
  }

  schedule(at: string) {
    // Other replicas may have later timers, and this process may exit first.
    if (this.#scanner.schedule(at)) {
      void this.#notify({ at });
    }
  }

  /**
   * A replica without support for trains does not identify itself, so this detects it by
   * its last SQL statement, which `pg_stat_activity` shows while its connection is open.
   * Such a replica sends one `listen` statement per channel, whereas `Listener` sends one
   * for all.
   */
  async hasReplicaWithoutTrains() {
    const found = await this.options
      .knex('pg_catalog.pg_stat_activity')
      .whereRaw('datname = current_database()')
      .where({ query: `listen "${this.#broadcast.channel}"` })
      .first('pid');
    return found !== undefined;
  }

  scanNow() {
    this.#scanner.scanNow();
  }

  #onMessage(message: Message | undefined) {
    if (message?.at !== undefined) {
      this.#scanner.scheduledElsewhere(message.at);
    }
    if (message?.look) {
      this.scanNow();
    }
    if (message?.pull) {
      this.#pull();
    }
    message?.woken?.forEach(({ kind, id }) => this.#pools?.[kind]?.woken(id));
  }

  /** Never throws. */
  async #maintain() {
    try {
      // The tables may have been emptied.
      await ensureQueues(this.options.boss);
    } catch (error) {
      this.options.logger.debug('Failed to check the queues', error as Error);
    }
    // A crashed replica sends no notification when its jobs are released.
    this.#pull();
  }

  /** Fetches jobs from the given pg-boss queue, or from all of them. */
  #pull(queue?: string) {
    for (const [kind, pool] of Object.entries(this.#pools ?? {})) {
      if (queue === undefined || queue === QUEUES[kind as WakeRef['kind']]) {
        pool.pull();
      }
    }
  }

  /** Never throws. */
  async #flush() {
    const woken = [...this.#woken.values()];
    this.#woken.clear();
    try {
      await this.#jobs.insert(woken);
      new Set(woken.map(({ kind }) => kind)).forEach(kind =>
        this.#pull(QUEUES[kind]),
      );
    } catch (error) {
      this.options.logger.warn(
        'Failed to enqueue due work; the next scan will retry',
        error as Error,
      );
    }
    const work = woken.filter(isWork);
    if (work.length > 0 && work.length <= MAX_ENQUEUE_SIZE) {
      await this.#notify({ woken: work });
    }
  }

  /** Never throws: notifications are only an optimization. */
  async #notify(message: Message) {
    try {
      await this.#broadcast.send(message);
    } catch (error) {
      this.options.logger.debug(
        'Failed to notify other replicas',
        error as Error,
      );
    }
  }

  async #handOver(work: WakeRef, at: string) {
    if (Date.parse(at) <= this.options.now().getTime()) {
      await this.#jobs.insert([work]);
    } else {
      await this.#notify({ at });
    }
  }
}

function isWork(ref: WakeRef): ref is WorkRef {
  return ref.kind === 'promotion' || ref.kind === 'task';
}

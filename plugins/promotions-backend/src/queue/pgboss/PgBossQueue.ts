import { Knex } from 'knex';
import { PgBoss } from 'pg-boss';
import { WakeRef, WorkRef } from '../../database/Store';
import { Agenda } from '../Agenda';
import { QueueOptions } from '../QueueOptions';
import { DueWork, WorkHandlers, WorkQueue } from '../WorkQueue';
import { ensureQueues, QUEUES, startBoss } from './boss';
import { Broadcast, Message } from './Broadcast';
import { Jobs } from './Jobs';
import { Lane } from './Lane';
import { Listener } from './Listener';

const HEARTBEAT_MS = 3_000;
/** Maximum jitter for replicas that did not write the due time themselves. */
const SPREAD_MS = 50;
/**
 * Above this many items, trigger a scan instead of inserting jobs one by one.
 */
const MANY = 100;

/**
 * A queue shared between replicas, backed by pg-boss in the plugin's database.
 * A job is inserted in the transaction that makes the work due, or after the
 * commit if one is already queued. The tables can be emptied at any time: the
 * next scan recovers due work from the store.
 */
export class PgBossQueue implements WorkQueue {
  readonly #agenda: Agenda;
  readonly #broadcast: Broadcast;
  readonly #jobs: Jobs;
  readonly #woken = new Map<string, WakeRef>();
  #lanes?: Record<WakeRef['kind'], Lane>;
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
    this.#agenda = new Agenda({
      ...options,
      intervalMs: options.scanIntervalMs,
      spreadMs: SPREAD_MS,
      found: async work => {
        await this.#jobs.insert(work);
        this.#pull();
      },
    });
    listener?.subscribe({
      channel,
      heard: queue => this.#pull(queue),
      connected: () => this.#pull(),
    });
    listener?.subscribe({
      channel: this.#broadcast.channel,
      heard: payload => this.#heard(this.#broadcast.read(payload)),
      connected: () => this.lookAround(),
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
    const many = due.length > MANY;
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
        work.forEach(ref => this.#lanes?.[ref.kind].woken(ref.id));
        again.forEach(ref => this.#putIn(ref));
        if (many) {
          this.lookAround();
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
    const lane = (kind: WakeRef['kind']) =>
      new Lane({
        boss: this.options.boss,
        queue: QUEUES[kind],
        kind,
        handler: handlers[kind],
        logger,
        rests: at => this.schedule(at),
        handedOver: (work, at) => this.#handOver(work, at),
        drained: () => this.#agenda.drained(),
      });
    this.#lanes = {
      pipeline: lane('pipeline'),
      promotion: lane('promotion'),
      task: lane('task'),
    };
    const lanes = Object.values(this.#lanes);
    lanes.forEach(each => each.start());
    this.options.listener?.start();
    this.#agenda.start(due);
    this.#timers = [
      setInterval(
        () => !this.options.listener?.listening && this.#pull(),
        pollIntervalMs,
      ),
      setInterval(() => void this.#upkeep(), this.options.scanIntervalMs),
      setInterval(() => lanes.forEach(each => void each.beat()), HEARTBEAT_MS),
    ];
  }

  async stop() {
    const { logger } = this.options;
    const lanes = Object.values(this.#lanes ?? {});
    await Promise.all([this.#agenda.stop(), ...lanes.map(lane => lane.stop())]);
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
      this.#lanes?.[work.kind].woken(work.id);
    }
    this.#putIn(work);
  }

  #putIn(work: WakeRef) {
    if (this.#woken.size === 0) {
      setImmediate(() => void this.#flush());
    }
    this.#woken.set(`${work.kind} ${work.id}`, work);
  }

  schedule(at: string) {
    // Other replicas may have later timers, and this process may exit first.
    if (this.#agenda.schedule(at)) {
      void this.#tell({ at });
    }
  }

  lookAround() {
    this.#agenda.lookAround();
  }

  #heard(message: Message | undefined) {
    if (message?.at !== undefined) {
      this.#agenda.scheduledElsewhere(message.at);
    }
    if (message?.look) {
      this.lookAround();
    }
    if (message?.pull) {
      this.#pull();
    }
    message?.woken?.forEach(({ kind, id }) => this.#lanes?.[kind]?.woken(id));
  }

  /** Never throws. */
  async #upkeep() {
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
    for (const [kind, lane] of Object.entries(this.#lanes ?? {})) {
      if (queue === undefined || queue === QUEUES[kind as WakeRef['kind']]) {
        lane.pull();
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
    if (work.length > 0 && work.length <= MANY) {
      await this.#tell({ woken: work });
    }
  }

  /** Never throws: notifications are only an optimization. */
  async #tell(message: Message) {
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
      await this.#tell({ at });
    }
  }
}

function isWork(ref: WakeRef): ref is WorkRef {
  return ref.kind !== 'pipeline';
}

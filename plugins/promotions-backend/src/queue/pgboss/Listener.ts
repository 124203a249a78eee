import { LoggerService } from '@backstage/backend-plugin-api';
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { abortable } from '@promotions/backstage-plugin-promotions-node/internal';

/** A raw connection of the PostgreSQL driver. */
export interface ListenConnection {
  query(sql: string, values?: unknown[]): Promise<unknown>;
  on(
    event: 'notification',
    onNotification: (message: { channel: string; payload?: string }) => void,
  ): unknown;
  on(event: 'error' | 'end', onClose: (error?: Error) => void): unknown;
  end(): Promise<void>;
}

interface Subscription {
  channel: string;
  onNotification(payload: string): void;
  /**
   * Called after each connect, because earlier notifications may have been
   * missed.
   */
  connected(): void;
}

/** Reconnect delays. The last one repeats. */
const RETRY_DELAYS_MS = [500, 1_000, 2_000, 5_000, 15_000, 30_000];

/**
 * Receives NOTIFY messages on a dedicated connection, and reconnects when it
 * breaks. Each heartbeat sends a test notification, because behind some
 * connection poolers LISTEN succeeds but nothing arrives.
 */
export class Listener {
  readonly #subscriptions = new Set<Subscription>();
  readonly #probe = `promotions_probe_${randomUUID().replaceAll('-', '')}`;
  #listening = false;
  #warned = false;
  #probed?: () => void;
  #running?: Promise<void>;
  readonly #stop = new AbortController();

  constructor(
    private readonly options: {
      connect(): Promise<ListenConnection>;
      /**
       * Sends a notification on another connection. Behind a transaction pooler,
       * a connection can receive its own although it misses those of others.
       */
      notify(channel: string): Promise<unknown>;
      logger: LoggerService;
      heartbeatMs?: number;
      timeoutMs?: number;
    },
  ) {}

  /** Whether notifications arrive. */
  get listening(): boolean {
    return this.#listening;
  }

  subscribe(subscription: Subscription) {
    this.#subscriptions.add(subscription);
  }

  start() {
    this.#running ??= this.#run();
  }

  async stop() {
    this.#stop.abort();
    await this.#running;
  }

  async #run() {
    const { signal } = this.#stop;
    for (let failures = 0; !signal.aborted;) {
      try {
        await this.#listen(() => {
          failures = 0;
        });
      } catch (error) {
        if (!signal.aborted) {
          this.#warnOnce(error as Error);
          const wait =
            RETRY_DELAYS_MS[Math.min(failures, RETRY_DELAYS_MS.length - 1)];
          failures += 1;
          await sleep(wait, undefined, { signal }).catch(() => undefined);
        }
      }
    }
  }

  /** Listens until stopped. Throws if the connection breaks. */
  async #listen(established: () => void) {
    const { heartbeatMs = 10_000 } = this.options;
    const { signal } = this.#stop;
    const connection = await this.#connect();
    const broken = new AbortController();
    const gone = (error?: Error) =>
      broken.abort(error ?? new Error('Connection closed.'));
    connection.on('error', gone);
    connection.on('end', () => gone());
    connection.on('notification', message => this.#dispatch(message));
    const either = AbortSignal.any([signal, broken.signal]);
    try {
      const channels = [
        this.#probe,
        ...[...this.#subscriptions].map(it => it.channel),
      ];
      // `hasReplicaWithoutTrains` relies on this being one statement for all channels.
      const statement = channels.map(it => `listen "${it}"`).join('; ');
      await this.#withTimeout(connection.query(statement), either);
      await this.#heartbeat(either);
      established();
      this.#warned = false;
      this.#listening = true;
      this.#subscriptions.forEach(({ connected }) => connected());
      while (!either.aborted) {
        await sleep(heartbeatMs, undefined, { signal: either });
        await this.#heartbeat(either);
      }
    } catch (error) {
      throw broken.signal.aborted ? broken.signal.reason : error;
    } finally {
      this.#listening = false;
      // Not awaited: an unresponsive connection never finishes closing.
      void connection.end().catch(() => undefined);
    }
  }

  /** Connects with a timeout, because an attempt can hang for minutes. */
  async #connect(): Promise<ListenConnection> {
    const connecting = this.options.connect();
    try {
      return await this.#withTimeout(connecting, this.#stop.signal);
    } catch (error) {
      // Close the connection if it is established after the timeout.
      connecting.then(late => late.end()).catch(() => undefined);
      throw error;
    }
  }

  #dispatch({ channel, payload }: { channel: string; payload?: string }) {
    if (channel === this.#probe) {
      this.#probed?.();
      return;
    }
    for (const subscription of this.#subscriptions) {
      if (subscription.channel === channel) {
        subscription.onNotification(payload ?? '');
      }
    }
  }

  async #heartbeat(signal: AbortSignal) {
    const received = new Promise<void>(resolve => {
      this.#probed = resolve;
    });
    const sent = this.options.notify(this.#probe);
    await this.#withTimeout(Promise.all([sent, received]), signal);
  }

  async #withTimeout<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
    const { timeoutMs = 5_000 } = this.options;
    const over = AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]);
    work.catch(() => undefined);
    over.throwIfAborted();
    return abortable(work, over);
  }

  /** Logs once per outage. */
  #warnOnce(error: Error) {
    if (!this.#warned) {
      this.#warned = true;
      this.options.logger.warn(
        'LISTEN is not receiving notifications from other replicas; polling the queue until it recovers',
        error,
      );
    }
  }
}

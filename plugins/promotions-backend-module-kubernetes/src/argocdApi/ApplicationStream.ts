import { LoggerService } from '@backstage/backend-plugin-api';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { keyOf } from '../watch/ObjectIndex';
import { ApiConnection } from './ApiConnection';
import { ApplicationCache } from './ApplicationCache';
import { ApplicationEvent, ArgoCdClient } from './ArgoCdClient';
import { streamStalled, toConnectionError } from './errors';

export const STREAM_TIMING = {
  /** Argo CD sends a keep-alive every 15 seconds. */
  maxSilenceMs: 40_000,
  /** Argo CD drops events if its buffer is full, and sends none if a role changes. */
  catchUpMs: 5 * 60_000,
  maxBackoffMs: 15_000,
};

const MIN_BACKOFF_MS = 250;

/**
 * Keeps a cache up to date with one stream of changes.
 *
 * A stream that begins with every Application misses the changes that happen while
 * Argo CD sends them. So the lasting stream has only changes, and a second one
 * supplies the existing Applications and is then closed.
 */
export class ApplicationStream {
  readonly #stopped = new AbortController();
  #connection?: AbortController;
  #loaded?: Promise<void>;
  #onLoaded?: () => void;
  #isLive = false;
  #error?: Error;
  /** The Applications that changed since the last catch-up began. */
  readonly #changed = new Set<string>();

  constructor(
    private readonly api: ApiConnection,
    private readonly cache: ApplicationCache,
    private readonly logger: LoggerService,
    private readonly timing = STREAM_TIMING,
  ) {}

  get isLive(): boolean {
    return this.#isLive;
  }

  start(): void {
    if (!this.#loaded) {
      this.#loaded = new Promise(resolve => (this.#onLoaded = resolve));
      void this.#run();
    }
  }

  /**
   * Waits until the cache is complete. It stays in use after the stream breaks,
   * unless reconnecting fails too.
   *
   * @throws ClusterError of the last attempt to connect
   */
  async ready(): Promise<void> {
    this.start();
    await this.#loaded;
    if (this.#error) {
      throw this.#error;
    }
  }

  stop(): void {
    this.#stopped.abort();
    this.#connection?.abort();
  }

  async #run() {
    const { signal } = this.#stopped;
    const { name } = this.api.instance;
    const backoff = {
      initialMs: MIN_BACKOFF_MS,
      maxMs: this.timing.maxBackoffMs,
    };
    for (let failures = 0; !signal.aborted; failures++) {
      const startedAt = performance.now();
      const error = await this.#connect().catch(cause => cause);
      if (!this.#isLive && !signal.aborted) {
        this.#setError(toConnectionError(name, error));
      } else if (performance.now() - startedAt > backoff.maxMs) {
        failures = 0;
      }
      this.#isLive = false;
      await sleep(backoffDelay(failures, backoff), undefined, { signal }).catch(
        () => {},
      );
    }
    this.#error = streamStalled(name);
    this.#onLoaded?.();
  }

  /** Ends only with an error. */
  async #connect() {
    this.#connection = new AbortController();
    const { signal } = this.#connection;
    const client = new ArgoCdClient(this.api, signal);
    const tasks = [this.#follow(client), this.#repeatCatchUp(client, signal)];
    try {
      await Promise.all(tasks);
    } finally {
      this.#connection.abort();
      await Promise.allSettled(tasks);
    }
  }

  async #follow(client: ArgoCdClient) {
    for await (const event of client.stream('now', this.timing.maxSilenceMs)) {
      if (event) {
        this.#changed.add(keyOf(event.application.metadata));
        this.#apply(event);
      }
    }
  }

  async #repeatCatchUp(client: ArgoCdClient, signal: AbortSignal) {
    for (;;) {
      this.#changed.clear();
      const listed = (await client.listNames()).map(keyOf);
      this.cache.keepOnly(new Set([...listed, ...this.#changed]));
      if (listed.length > 0) {
        await this.#load(client, new Set(listed));
      }
      signal.throwIfAborted();
      this.#isLive = true;
      this.#setError(undefined);
      await sleep(this.timing.catchUpMs, undefined, { signal });
    }
  }

  /** Argo CD does not mark the end of the existing Applications, so this counts them off. */
  async #load(client: ArgoCdClient, pending: Set<string>) {
    const { maxSilenceMs } = this.timing;
    let progressAt = performance.now();
    for await (const event of client.stream('start', maxSilenceMs)) {
      const key = event && keyOf(event.application.metadata);
      if (key && !this.#changed.has(key)) {
        this.#apply(event);
      }
      if (key && pending.delete(key)) {
        progressAt = performance.now();
      }
      // An Application that was deleted after the list arrives only as a change.
      if (
        pending.size <= this.#changed.size &&
        [...pending].every(it => this.#changed.has(it))
      ) {
        return;
      }
      if (performance.now() - progressAt > maxSilenceMs) {
        throw streamStalled(this.api.instance.name);
      }
    }
  }

  #apply({ type, application }: ApplicationEvent) {
    if (type === 'DELETED') {
      this.cache.delete(application.metadata);
    } else {
      this.cache.update(application);
    }
  }

  #setError(error: Error | undefined) {
    const before = this.#error;
    this.#error = error;
    this.#onLoaded?.();
    if (error && error.message !== before?.message) {
      this.logger.warn(`Cannot watch Applications. ${error.message}`);
    }
    if (before && !error) {
      this.logger.info(`Reconnected to Argo CD ${this.api.instance.name}.`);
      this.cache.images.retryFailed();
    }
    if (Boolean(before) !== Boolean(error)) {
      this.cache.index.notifyAll();
    }
  }
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import { resultWithin } from '@promotions/backstage-plugin-promotions-node/internal';
import { ClusterError } from '../cluster';
import { CutCounter } from '../watch/CutMonitor';
import { keyOf, ObjectName } from '../watch/ObjectIndex';
import { ApiConnection } from './ApiConnection';
import { ApplicationCache } from './ApplicationCache';
import { ApplicationEvent, ArgoCdClient } from './ArgoCdClient';
import { StreamOverlap } from './StreamOverlap';
import { ChangeFeed } from './ChangeFeed';
import { streamStalled, toConnectionError } from './errors';

export const STREAM_TIMING = {
  /** Argo CD sends a keep-alive every 15 seconds, but only after a stream's first event. */
  maxSilenceMs: 40_000,
  /** Argo CD drops events if its buffer is full, and sends none if a role changes. */
  catchUpMs: 5 * 60_000,
  /** Time for a replaced stream to deliver its last events. */
  overlapMs: 5_000,
  maxBackoffMs: 15_000,
};

const MIN_BACKOFF_MS = 250;
/** Argo CD queries Kubernetes for each read of a single Application. */
const MAX_CONCURRENT_READS = 4;
const MAX_READ_ATTEMPTS = 4;

/**
 * Keeps a cache up to date with one stream, which is replaced at each catch-up.
 *
 * A stream begins with every Application, and misses the changes that happen while
 * Argo CD sends them. So the previous stream stays open for that time. On the
 * first connection, a stream that has only changes covers that gap.
 */
export class ApplicationStream {
  readonly #stopped = new AbortController();
  #feed?: ChangeFeed;
  #loaded?: Promise<void>;
  #onLoaded?: () => void;
  #isLive = false;
  #error?: Error;
  #overlap = new StreamOverlap();
  /** The age at which the last stream was cut. Cleared once a stream stays open. */
  #lifetimeMs?: number;

  constructor(
    private readonly api: ApiConnection,
    private readonly cache: ApplicationCache,
    private readonly cuts: CutCounter,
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
    this.#feed?.end();
  }

  async #run() {
    const { signal } = this.#stopped;
    const { name } = this.api.instance;
    for (let failures = 0; !signal.aborted; failures++) {
      const startedAt = performance.now();
      const { error, wasCut } = await this.#connect();
      // Do not report a cut as an error unless it repeats. The next attempt
      // knows how long a stream lasts, and will probably succeed.
      const mayRecover = wasCut && !this.cuts.isRepeated;
      if (!this.#isLive && !mayRecover && !signal.aborted) {
        this.#setError(toConnectionError(name, error));
      } else if (performance.now() - startedAt > this.timing.maxBackoffMs) {
        failures = 0;
      }
      this.#isLive = false;
      await this.#backOff(failures, signal).catch(() => {});
    }
    this.#error = streamStalled(name);
    this.#onLoaded?.();
  }

  /** Keeps the cache up to date until a change may have been missed. */
  async #connect() {
    let hasResponded = false;
    let wasCut = false;
    const feed = new ChangeFeed(this.api, {
      maxSilenceMs: this.timing.maxSilenceMs,
      lifetimeMs: this.#lifetimeMs,
      onEvent: event => this.#apply(event),
      onCut: lifetimeMs => {
        // Count a cut only if Argo CD has answered a request, because an outage
        // also breaks streams.
        if (hasResponded) {
          wasCut = true;
          this.#lifetimeMs = lifetimeMs;
          this.cuts.add();
        }
      },
      onStable: () => {
        this.#lifetimeMs = undefined;
        this.cuts.reset();
      },
    });
    this.#feed = feed;
    const { signal } = feed;
    const client = new ArgoCdClient(this.api, signal);
    try {
      for (;;) {
        this.#overlap = new StreamOverlap();
        const listed = await client.listNames();
        hasResponded = true;
        const stream = await this.#load(listed, feed);
        this.#isLive = true;
        this.#setError(undefined);
        await sleep(this.timing.overlapMs, undefined, { signal });
        stream.takeOver();
        await sleep(this.timing.catchUpMs, undefined, { signal });
      }
    } catch (error) {
      return { error: signal.aborted ? signal.reason : error, wasCut };
    } finally {
      feed.end();
      this.api.closeIdleConnections();
    }
  }

  /** Replaces the cache's content with the listed Applications. */
  async #load(listed: ObjectName[], feed: ChangeFeed) {
    const catchUp = this.#overlap;
    this.cache.keepOnly(new Set([...listed.map(keyOf), ...catchUp.arrived]));
    const loaded = catchUp.waitFor(listed);
    const stream = feed.openFullStream();
    const done = Promise.race([loaded, stream.ended]).then(() => true);
    let before = catchUp.pending.size;
    while (!(await resultWithin(this.timing.maxSilenceMs, done))) {
      if (catchUp.pending.size === before) {
        throw streamStalled(this.api.instance.name);
      }
      before = catchUp.pending.size;
    }
    await this.#readPending(feed.signal);
    stream.markLoaded();
    return stream;
  }

  /**
   * Reads the Applications that the stream had not sent when it was cut, one by one. A
   * new stream would not help, because it would start again with the same Applications.
   */
  async #readPending(signal: AbortSignal) {
    const pending = this.#overlap.pending.values();
    const work = async () => {
      for (const object of pending) {
        const application = await this.#readWithRetries(object, signal);
        if (application) {
          this.#apply({ type: 'ADDED', application });
        }
      }
    };
    await Promise.all(Array.from({ length: MAX_CONCURRENT_READS }, work));
    signal.throwIfAborted();
  }

  /**
   * Retries transient errors, because a failed read restarts the whole load,
   * which can take thousands of reads.
   */
  async #readWithRetries(object: ObjectName, signal: AbortSignal) {
    const client = new ArgoCdClient(this.api, signal);
    for (let attempt = 1; ; attempt++) {
      try {
        return await client.get(object);
      } catch (error) {
        const mayRecover = error instanceof ClusterError && !error.terminal;
        if (!mayRecover || attempt === MAX_READ_ATTEMPTS) {
          throw error;
        }
      }
      await this.#backOff(attempt - 1, signal);
    }
  }

  #backOff(failures: number, signal: AbortSignal) {
    const delayMs = backoffDelay(failures, {
      initialMs: MIN_BACKOFF_MS,
      maxMs: this.timing.maxBackoffMs,
    });
    return sleep(delayMs, undefined, { signal });
  }

  #apply(event: ApplicationEvent) {
    if (!this.#overlap.accept(event)) {
      return;
    }
    if (event.type === 'DELETED') {
      this.cache.delete(event.application.metadata);
    } else {
      this.cache.update(event.application);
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
      this.cache.workloads.reads.expire();
    }
    if (Boolean(before) !== Boolean(error)) {
      this.cache.index.notifyAll();
    }
  }
}

import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { ClusterError } from '../cluster';
import { isCut } from '../watch/CutMonitor';
import { ApiConnection } from './ApiConnection';
import { ApplicationEvent, ArgoCdClient } from './ArgoCdClient';
import { TIMEOUT } from './errors';

const MIN_RENEWAL_MS = 250;
/** A stream of only changes may have no event, and then has no keep-alives. */
const MAX_CHANGES_SILENCE_MS = 5 * 60_000;

interface Stream {
  controller: AbortController;
  openedAt: number;
  /** Since when it delivers every change. Infinity while it sends the existing Applications. */
  coversSince: number;
}

/** A stream that begins with every Application, and then has keep-alives. */
export interface FullStream {
  /** Resolves if the stream is cut, or the feed ends. */
  ended: Promise<void>;
  /** Call it when all Applications have arrived. */
  markLoaded(): void;
  /** Closes the older streams, unless this one has ended. */
  takeOver(): void;
}

interface FeedOptions {
  maxSilenceMs: number;
  /** The age at which the previous feed's stream was cut. */
  lifetimeMs?: number;
  onEvent(event: ApplicationEvent): void;
  onCut(lifetimeMs: number): void;
  /** Called when a stream has outlived `lifetimeMs` twice, or lasted until its replacement. */
  onStable(): void;
}

/**
 * Delivers every change of an instance's Applications, over overlapping streams.
 * Argo CD replays nothing, so the feed ends as soon as a change may have been missed.
 *
 * Behind a proxy that cuts each stream after 15 seconds, it opens a stream of only
 * changes every 7.5 seconds. One of them is then always open.
 */
export class ChangeFeed {
  readonly #controller = new AbortController();
  /** Aborted with the error that has ended the feed. */
  readonly signal = this.#controller.signal;
  /** Oldest first. */
  readonly #streams = new Set<Stream>();
  /** The latest full stream that has loaded. */
  #main?: Stream;
  #lifetimeMs?: number;

  constructor(
    private readonly api: ApiConnection,
    private readonly options: FeedOptions,
  ) {
    setMaxListeners(0, this.signal);
    this.#lifetimeMs = options.lifetimeMs;
    this.#open('now');
    this.#renew().catch(error => this.end(error));
  }

  openFullStream(): FullStream {
    this.#dropLifetimeIf(() => true);
    const { stream, ended } = this.#open('start');
    return {
      ended,
      markLoaded: () => {
        stream.coversSince = performance.now();
        this.#main = stream;
      },
      takeOver: () => {
        if (this.#streams.has(stream)) {
          this.#close(it => it.openedAt < stream.openedAt);
        }
      },
    };
  }

  end(error?: unknown): void {
    this.#controller.abort(error);
    this.#close(() => true);
  }

  async #renew() {
    const { signal } = this;
    const client = new ArgoCdClient(this.api, signal);
    while (this.#lifetimeMs !== undefined) {
      const intervalMs = Math.max(this.#lifetimeMs / 2, MIN_RENEWAL_MS);
      await sleep(intervalMs, undefined, { signal });
      const hasOutlived = (stream: Stream) =>
        performance.now() - stream.openedAt > 4 * intervalMs;
      this.#dropLifetimeIf(hasOutlived);
      if (this.#lifetimeMs !== undefined) {
        this.#close(it => hasOutlived(it) && it.coversSince !== Infinity);
        this.#open('now');
        // Without keep-alives, a dead server would look like a quiet one.
        client.ping().catch(error => this.end(error));
      }
    }
  }

  /** Returns to a single stream, if the main one is still open and has lasted long enough. */
  #dropLifetimeIf(hasLasted: (main: Stream) => boolean) {
    const main = this.#main;
    if (main && this.#streams.has(main) && hasLasted(main)) {
      this.#lifetimeMs = undefined;
      this.#close(it => it !== main && it.coversSince !== Infinity);
      this.options.onStable();
    }
  }

  #open(from: 'start' | 'now') {
    this.signal.throwIfAborted();
    const openedAt = performance.now();
    const stream: Stream = {
      controller: new AbortController(),
      openedAt,
      coversSince: from === 'now' ? openedAt : Infinity,
    };
    this.#streams.add(stream);
    return { stream, ended: this.#follow(from, stream) };
  }

  async #follow(from: 'start' | 'now', stream: Stream) {
    const { signal } = stream.controller;
    const { maxSilenceMs, onEvent } = this.options;
    try {
      for await (const event of new ArgoCdClient(this.api, signal).stream(
        from,
        from === 'now' ? MAX_CHANGES_SILENCE_MS : maxSilenceMs,
      )) {
        signal.throwIfAborted();
        if (event) {
          onEvent(event);
        }
      }
    } catch (error) {
      if (!signal.aborted) {
        this.#onError(stream, error);
      }
    }
  }

  #onError(stream: Stream, error: unknown) {
    const [oldest] = this.#streams;
    this.#streams.delete(stream);
    if (!isCut(error) || (error as ClusterError).reason === TIMEOUT) {
      this.end(error);
      return;
    }
    const now = performance.now();
    const lifetimeMs = this.#lifetimeMs;
    // No change was missed if another stream was already subscribed. Argo CD does not
    // confirm a subscription, so a stream that was opened very recently does not count.
    const isCovered =
      lifetimeMs !== undefined &&
      [...this.#streams].some(it => now - it.coversSince >= lifetimeMs / 4);
    // A proxy's response timeout cuts the oldest stream first, so that stream's
    // age measures the timeout.
    if (stream === oldest || !isCovered) {
      this.#lifetimeMs = now - stream.openedAt;
      this.options.onCut(this.#lifetimeMs);
    }
    if (!isCovered) {
      this.end(error);
    }
  }

  #close(matches: (stream: Stream) => boolean) {
    for (const stream of [...this.#streams].filter(matches)) {
      this.#streams.delete(stream);
      stream.controller.abort();
    }
  }
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/internal';
import { WatchHandle } from '@promotions/backstage-plugin-promotions-node/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster, ClusterError, KubeObject } from '../cluster';
import { isRefusal } from '../cluster/errors';
import { CutCounter, isCut } from './CutMonitor';
import { ObjectIndex, ObjectName, WatchedKind } from './ObjectIndex';

/** The objects are listed again after this time, in case a proxy withholds events. */
const RELIST_MS = 5 * 60_000;
/** Short connections reveal one that has died silently. */
const CONNECTION_SECONDS = 30;
/** A connection that breaks sooner has failed, and may never deliver an event. */
const MIN_CONNECTION_MS = 1_000;
const NO_OBJECT = { fieldSelector: 'metadata.name=-' };
/** After this time, callers read directly instead of waiting for the first list. */
const MAX_CONNECT_WAIT_MS = 5_000;
export const IDLE_TIMEOUT_MS = 60 * 60_000;
const MIN_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 30_000;
/** Long, because roles rarely change, and the cluster audits each denied request. */
export const REFUSED_RETRY_MS = 5 * 60_000;
/** With a role that is bound per namespace, the denial is expected and harmless. */
const FALLBACK_RETRY_MS = 60 * 60_000;

/**
 * Lists the objects of one resource type, and keeps them up to date over a single
 * watch. While disconnected, each object is read directly, so callers get the
 * current state or the actual error.
 */
export class ObjectWatch<T> {
  readonly index: ObjectIndex<T>;
  #state: 'idle' | 'connecting' | 'live' = 'idle';
  #failures = 0;
  #requestedAt = 0;
  #firstAttempt?: Promise<unknown>;
  #endFirstAttempt?: () => void;

  /** The cluster does not allow this watch. */
  isForbidden = false;
  /** Whether a list has succeeded, so that polling works even if the watch is forbidden. */
  mayList = false;
  /** Why the last attempt has failed, until one succeeds. */
  error?: unknown;

  constructor(
    private readonly options: WatchedKind<T> & {
      cluster: Pick<Cluster, 'pages' | 'list' | 'watch'>;
      /** Description of the watched scope, for logging. */
      scope: string;
      /** Whether the caller watches namespaces instead if this is forbidden. */
      hasFallback?: boolean;
      /** Whether the caller works without the right or the resource type, and reports that itself. */
      expectsRefusals?: boolean;
      cuts: CutCounter;
      signal: AbortSignal;
      logger: LoggerService;
    },
  ) {
    this.index = new ObjectIndex(options);
  }

  /** Nothing was requested recently, so the watch has no connection. */
  get isIdle(): boolean {
    return this.#state === 'idle';
  }

  get isLive(): boolean {
    return this.#state === 'live';
  }

  /** Starts the watch if necessary. Resolves when its first list has ended or failed. */
  async connect(): Promise<void> {
    this.#requestedAt = performance.now();
    if (this.isIdle) {
      this.#firstAttempt = Promise.race([
        new Promise<void>(resolve => (this.#endFirstAttempt = resolve)),
        this.#pause(MAX_CONNECT_WAIT_MS),
      ]);
      void this.#run();
    }
    await this.#firstAttempt;
  }

  /** @param get - reads the object directly */
  async read(
    object: ObjectName,
    condition: WatchHandle,
    get: () => Promise<T | undefined>,
  ): Promise<T | undefined> {
    this.index.subscribe(object, condition);
    condition.onRead?.(this.isLive);
    const entry = this.index.find(object);
    const cached = this.index.findState(object, condition);
    if (this.isLive && !condition.fresh && cached) {
      return cached;
    }
    const state = await get();
    // If an event arrived during the read, it has replaced the entry in the index.
    // This then changes only the old entry, and cannot overwrite the newer state.
    if (entry) {
      entry.state ??= state;
    }
    return state;
  }

  /** @param list - reads the names of the matching objects directly */
  async select(
    selection: { namespace: string; selector: string },
    condition: WatchHandle,
    list: () => Promise<string[]>,
  ): Promise<string[]> {
    this.index.subscribeToSelection(selection, condition);
    condition.onRead?.(this.isLive);
    return this.isLive && !condition.fresh
      ? this.index.select(selection)
      : list();
  }

  async #run() {
    this.#state = 'connecting';
    while (this.#isNeeded()) {
      try {
        await this.#follow();
      } catch (error) {
        this.#onError(error);
        await this.#pause(this.#retryDelay(this.#failures++));
      }
    }
    this.#state = 'idle';
    this.isForbidden = false;
    this.error = undefined;
    this.options.cuts.reset();
    this.index.keepOnly([]);
  }

  #retryDelay(failures: number): number {
    const { hasFallback, expectsRefusals } = this.options;
    if (expectsRefusals && isRefusal(this.error)) {
      return REFUSED_RETRY_MS;
    }
    if (this.isForbidden) {
      return hasFallback ? FALLBACK_RETRY_MS : REFUSED_RETRY_MS;
    }
    return backoffDelay(failures, {
      initialMs: MIN_BACKOFF_MS,
      maxMs: MAX_BACKOFF_MS,
    });
  }

  /** Lists the objects, and watches them until the next list is due. */
  async #follow() {
    if (this.isForbidden) {
      await this.#assertAllowed();
    }
    let resourceVersion = await this.#list();
    this.mayList = true;
    const listedAt = performance.now();
    this.error = undefined;
    this.#setState('live');
    while (this.#isNeeded() && performance.now() - listedAt < RELIST_MS) {
      resourceVersion = await this.#watchFrom(resourceVersion);
      this.#failures = 0;
      await this.#pause(MIN_BACKOFF_MS);
    }
  }

  /**
   * Applies the events of one connection. A cut needs no new list, because the
   * next connection replays the events after the last version.
   *
   * @returns the version from which to continue
   */
  async #watchFrom(resourceVersion: string): Promise<string> {
    const { cluster, kind, cuts } = this.options;
    const openedAt = performance.now();
    const lastedFor = (ms: number) => performance.now() - openedAt >= ms;
    let latest = resourceVersion;
    try {
      for await (const { type, object } of cluster.watch<KubeObject>(kind, {
        resourceVersion,
        timeoutSeconds: CONNECTION_SECONDS,
      })) {
        this.#failures = 0;
        latest = object.metadata.resourceVersion ?? latest;
        if (type === 'DELETED') {
          this.index.remove(object.metadata);
        } else if (type !== 'BOOKMARK') {
          this.index.update(object);
        }
      }
    } catch (error) {
      if (!isCut(error)) {
        throw error;
      }
      const hasFailed = !lastedFor(MIN_CONNECTION_MS);
      // Throws during an outage, in which the cache must not stay in use.
      await cluster.list(kind, NO_OBJECT);
      cuts.add();
      if (hasFailed) {
        throw error;
      }
      return latest;
    }
    // A proxy can also end a response without an error. One second is a margin.
    if (lastedFor((CONNECTION_SECONDS - 1) * 1000)) {
      cuts.reset();
    } else {
      cuts.add();
    }
    return latest;
  }

  /** @returns the version from which to watch */
  async #list(): Promise<string> {
    const { cluster, kind } = this.options;
    const listed: ObjectName[] = [];
    let resourceVersion = '';
    for await (const { items, metadata } of cluster.pages(kind)) {
      for (const object of items) {
        this.index.update(object, { isListed: true });
        const { namespace, name } = object.metadata;
        listed.push({ namespace, name });
      }
      resourceVersion = metadata.resourceVersion;
    }
    this.index.keepOnly(listed);
    return resourceVersion;
  }

  /** Tries a watch that matches no object, because a cluster may allow only the list. */
  async #assertAllowed() {
    const { cluster, kind } = this.options;
    const { resourceVersion } = await cluster.list(kind, NO_OBJECT);
    await cluster
      .watch(kind, { ...NO_OBJECT, resourceVersion, timeoutSeconds: 1 })
      .next();
    this.isForbidden = false;
  }

  #onError(error: unknown) {
    const { kind, scope, logger, signal, hasFallback, expectsRefusals } =
      this.options;
    const status = error instanceof ClusterError ? error.status : undefined;
    // The version has expired, and the next list reports what has changed.
    if (signal.aborted || (status === 410 && this.#failures === 0)) {
      return;
    }
    // One broken connection does not prove an outage. Store the error only if it is
    // a 403 or the next list fails too. Until then, callers read directly.
    this.error = this.isLive && status !== 403 ? undefined : error;
    if (this.#failures === 0 || this.isLive) {
      const isExpected =
        (status === 403 && hasFallback) ||
        (expectsRefusals && isRefusal(error));
      const level = isExpected ? 'debug' : 'warn';
      logger[level](`Cannot watch ${kind.plural} in ${scope}. ${error}`);
    }
    if (status === 403 && !this.isForbidden) {
      this.isForbidden = true;
      this.index.notifyAll();
    }
    this.#setState('connecting');
  }

  #setState(state: 'connecting' | 'live') {
    this.#endFirstAttempt?.();
    if (this.#state !== state) {
      this.#state = state;
      this.index.notifyAll();
    }
  }

  #isNeeded(): boolean {
    const idleSince = performance.now() - IDLE_TIMEOUT_MS;
    this.index.evict(idleSince);
    return this.#requestedAt > idleSince && !this.options.signal.aborted;
  }

  async #pause(ms: number) {
    await sleep(ms, undefined, { signal: this.options.signal }).catch(() => {});
  }
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/engine';
import { WatchedCondition } from '@promotions/backstage-plugin-promotions-node';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { Cluster, ClusterError, Kind, KubeObject } from '../cluster';
import { ChangeQueue } from './ChangeQueue';
import { matchesLabels } from './labelSelector';

/**
 * Cached objects are read again after this time, in case a proxy withholds
 * events.
 */
const CACHE_TTL_MS = 5 * 60_000;
/** Short connections reveal one that has died silently. */
const CONNECTION_SECONDS = 30;
const IDLE_TIMEOUT_MS = 60 * 60_000;
const MIN_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 30_000;
/** The pause lets the next batch fill, and other work run. */
const URGENT_PACE = { batchSize: 25, pauseMs: 50 };
/**
 * Each push gives every object of a shared branch a new commit. Handling those
 * at once would stall releases, and the other plugins of the backend.
 */
const NEW_COMMIT_PACE = { batchSize: 10, pauseMs: 400 };

interface Entry<T> {
  /** The cached result. Without a `state`, the object does not exist. */
  known?: { state?: T; at: number };
  /** Incremented on each change, to detect that a pending read is stale. */
  changes: number;
  requestedAt: number;
  conditions: Map<string, WatchedCondition>;
}

/** The names that a label selector matches. */
interface Selection extends Entry<string[]> {
  namespace: string;
  selector: string;
}

/** A resource type and the projection that is cached for each object. */
export interface WatchedKind<T> {
  kind: Kind;
  stateOf(object: KubeObject): T;
}

/**
 * Keeps the requested objects of one resource type up to date over a single
 * watch. It is only a cache: while disconnected, each object is read directly,
 * so callers get the current state or the actual error.
 */
export class ObjectWatch<T> {
  readonly #entries = new Map<string, Entry<T>>();
  readonly #selections = new Map<string, Selection>();
  readonly #urgent: ChangeQueue;
  readonly #newCommits: ChangeQueue;
  #state: 'idle' | 'connecting' | 'live' = 'idle';
  #failures = 0;

  /** The cluster does not allow this watch. */
  isForbidden = false;

  constructor(
    private readonly options: WatchedKind<T> & {
      cluster: Pick<Cluster, 'list' | 'watch'>;
      /** Description of the watched scope, for logging. */
      scope: string;
      /** Whether the caller watches namespaces instead if this is forbidden. */
      hasFallback?: boolean;
      signal: AbortSignal;
      logger: LoggerService;
    },
  ) {
    this.#urgent = new ChangeQueue(URGENT_PACE, options.signal);
    this.#newCommits = new ChangeQueue(NEW_COMMIT_PACE, options.signal);
  }

  /**
   * Nothing was requested recently, so the watch has no objects and no
   * connection.
   */
  get isIdle(): boolean {
    return this.#state === 'idle';
  }

  /** @param get - reads the object directly */
  read(
    object: { namespace: string; name: string },
    condition: WatchedCondition,
    get: () => Promise<T | undefined>,
  ): Promise<T | undefined> {
    const entry = this.#entries.get(keyOf(object)) ?? newEntry();
    this.#entries.set(keyOf(object), entry);
    return this.#cached(entry, condition, get);
  }

  /** @param list - reads the names of the matching objects */
  async select(
    selection: { namespace: string; selector: string },
    condition: WatchedCondition,
    list: () => Promise<string[]>,
  ): Promise<string[]> {
    const key = JSON.stringify(selection);
    const entry = this.#selections.get(key) ?? { ...newEntry(), ...selection };
    this.#selections.set(key, entry);
    return (await this.#cached(entry, condition, list)) ?? [];
  }

  async #cached<TState>(
    entry: Entry<TState>,
    condition: WatchedCondition,
    get: () => Promise<TState | undefined>,
  ): Promise<TState | undefined> {
    const at = performance.now();
    entry.requestedAt = at;
    entry.conditions.set(condition.key, condition);
    if (this.#state === 'idle') {
      void this.#run();
    }
    const { known: cached, changes } = entry;
    if (cached && !condition.fresh && at - cached.at < CACHE_TTL_MS) {
      return cached.state;
    }
    const state = await get();
    if (this.#state === 'live' && entry.changes === changes) {
      entry.known = { state, at };
    }
    return state;
  }

  async #run() {
    this.#state = 'connecting';
    while (this.#isNeeded()) {
      try {
        await this.#follow();
      } catch (error) {
        this.#onError(error);
        await this.#pause(
          backoffDelay(this.#failures++, {
            initialMs: MIN_BACKOFF_MS,
            maxMs: MAX_BACKOFF_MS,
          }),
        );
      }
    }
    this.#state = 'idle';
    this.isForbidden = false;
  }

  async #follow() {
    const { cluster, kind } = this.options;
    // Matches no object: only the resource version is needed.
    let { resourceVersion } = await cluster.list(kind, {
      fieldSelector: 'metadata.name=-',
    });
    // A cluster may keep allowing the list while forbidding the watch.
    if (!this.isForbidden) {
      this.#setState('live');
    }
    while (this.#isNeeded()) {
      for await (const { type, object } of cluster.watch<KubeObject>(kind, {
        resourceVersion,
        timeoutSeconds: CONNECTION_SECONDS,
      })) {
        this.#onSuccess();
        resourceVersion = object.metadata.resourceVersion ?? resourceVersion;
        this.#updateEntry(object, type === 'DELETED');
        this.#reselect(object, type === 'DELETED');
      }
      this.#onSuccess();
      await this.#pause(MIN_BACKOFF_MS);
    }
  }

  #onSuccess() {
    this.#failures = 0;
    this.isForbidden = false;
    this.#setState('live');
  }

  #onError(error: unknown) {
    const { kind, scope, logger, signal, hasFallback } = this.options;
    const status = error instanceof ClusterError ? error.status : undefined;
    if (this.#failures === 0 && status !== 410 && !signal.aborted) {
      const level = status === 403 && hasFallback ? 'debug' : 'warn';
      logger[level](`Cannot watch ${kind.plural} in ${scope}. ${error}`);
    }
    if (status === 403 && !this.isForbidden) {
      this.isForbidden = true;
      this.#all().forEach(entry => this.#urgent.add(entry));
    }
    this.#setState('connecting');
  }

  /**
   * Invalidates all entries, because events may have been missed while
   * disconnected.
   */
  #setState(state: 'connecting' | 'live') {
    if (this.#state !== state) {
      this.#state = state;
      this.#all().forEach(entry => this.#invalidate(entry));
    }
  }

  #all(): Array<Entry<unknown>> {
    return [...this.#entries.values(), ...this.#selections.values()];
  }

  #invalidate(entry: Entry<unknown>) {
    entry.known = undefined;
    entry.changes++;
    this.#urgent.add(entry);
  }

  /** A selection is listed again only when an object enters or leaves it. */
  #reselect({ metadata }: KubeObject, isDeleted: boolean) {
    for (const selection of this.#selections.values()) {
      if (selection.namespace === metadata.namespace) {
        const matches =
          !isDeleted &&
          !metadata.deletionTimestamp &&
          matchesLabels(selection.selector, metadata.labels);
        if (
          matches !== Boolean(selection.known?.state?.includes(metadata.name))
        ) {
          this.#invalidate(selection);
        } else if (!selection.known) {
          // A list in progress may still have the object.
          selection.changes++;
        }
      }
    }
  }

  #updateEntry(object: KubeObject, isDeleted: boolean) {
    const entry = this.#entries.get(keyOf(object.metadata));
    if (!entry) {
      return;
    }
    const { known: cached } = entry;
    entry.changes++;
    try {
      entry.known = {
        state: isDeleted ? undefined : this.options.stateOf(object),
        at: performance.now(),
      };
    } catch {
      // The condition's own read will report the error.
      entry.known = undefined;
    }
    const { known } = entry;
    if (!cached || !known) {
      this.#urgent.add(entry);
    } else if (!isDeepStrictEqual(cached.state, known.state)) {
      const isOnlyCommit = exceptCommits(cached) === exceptCommits(known);
      (isOnlyCommit ? this.#newCommits : this.#urgent).add(entry);
    }
  }

  /** Evicts unused entries and returns whether any remain. */
  #isNeeded(): boolean {
    for (const entries of [this.#entries, this.#selections]) {
      for (const [key, { requestedAt }] of entries) {
        if (performance.now() - requestedAt > IDLE_TIMEOUT_MS) {
          entries.delete(key);
        }
      }
    }
    return (
      this.#entries.size + this.#selections.size > 0 &&
      !this.options.signal.aborted
    );
  }

  async #pause(ms: number) {
    await sleep(ms, undefined, { signal: this.options.signal }).catch(() => {});
  }
}

function newEntry(): Entry<never> {
  return { changes: 0, requestedAt: 0, conditions: new Map() };
}

/** Serializes a cached state without its commit hashes. */
function exceptCommits({ state }: { state?: unknown }): string {
  return JSON.stringify([state]).replace(/\b[0-9a-f]{40}\b/g, '');
}

function keyOf({ namespace, name }: { namespace?: string; name: string }) {
  return `${namespace}/${name}`;
}

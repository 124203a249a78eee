import { WatchHandle } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { Kind, KubeObject } from '../cluster';
import { matchesLabels, parseSelector } from './labelSelector';

/** A resource type and the projection that is stored for each object. */
export interface WatchedKind<T> {
  kind: Kind;
  stateOf(object: KubeObject): T;
  /** Whether the state names the running images, so that it changes with them. */
  listsImages?: boolean;
  /**
   * Optional. Returns a digest that stays the same if the object has only been
   * compared with another commit, without finding a difference.
   */
  computeDigest?(object: KubeObject): string | undefined;
  /** Whether to also keep the state of the objects that no condition follows. */
  projectsAll?: boolean;
}

/** One object by its name, the matches of a selector, or else all. */
export interface ObjectQuery {
  /** Optional. Defaults to all namespaces. */
  namespace?: string;
  name?: string;
  selector?: string;
}

export type ChangeListener<T> = (before?: T, after?: T) => void;

export interface ObjectName {
  namespace?: string;
  name: string;
}

interface Entry<T> extends ObjectName {
  resourceVersion?: string;
  /** Absent while the object is being deleted, so that no selector matches it. */
  labels?: Record<string, string>;
  /** Absent if no condition follows the object, or if its projection failed. */
  state?: T;
  digest?: string;
  /** Set if only the commit has changed since this state, which is enough for a condition that ignores commits. */
  earlierState?: T;
}

interface Subscription {
  requestedAt: number;
  conditions: Map<string, WatchHandle>;
}

type Selection = Omit<ObjectQuery, 'name'>;

/** A step that waits for an object to change after a version. */
interface Waiter {
  readVersion?: string;
  wake(): Promise<void>;
}

/** The objects of one watch, and the conditions and steps to notify of their changes. */
export class ObjectIndex<T> {
  readonly #entries = new Map<string, Entry<T>>();
  readonly #subscriptions = new Map<string, Subscription>();
  readonly #selections = new Map<string, Subscription & Selection>();
  /** By object, and then by step. */
  readonly #waiters = new Map<string, Map<string, Waiter>>();

  /** Called for each object that appears, changes or disappears. */
  onChange?(before?: T, after?: T): void;

  constructor(private readonly watched: WatchedKind<T>) {}

  find(object: ObjectName): Entry<T> | undefined {
    return this.#entries.get(keyOf(object));
  }

  /** Returns undefined if the condition must read the object itself. */
  findState(object: ObjectName, condition: WatchHandle): T | undefined {
    const { state, earlierState } = this.find(object) ?? {};
    return state ?? (condition.ignoresCommits?.() ? earlierState : undefined);
  }

  /** Returns the sorted names of the matching objects. */
  select(selection: Selection): string[] {
    return this.#select(selection)
      .map(({ name }) => name)
      .sort();
  }

  /** Returns the states of the matching objects, and notifies the condition when the result changes. */
  query(
    { namespace, name, selector }: ObjectQuery,
    condition?: WatchHandle,
  ): T[] {
    const selection = { namespace, selector };
    const objects = name ? [{ namespace, name }] : this.#select(selection);
    if (condition) {
      objects.forEach(it => this.subscribe(it, condition));
      if (!name) {
        this.subscribeToSelection(selection, condition);
      }
    }
    return objects.flatMap(it => this.find(it)?.state ?? []);
  }

  subscribe(object: ObjectName, condition: WatchHandle): void {
    subscribe(this.#subscriptions, keyOf(object), {}, condition);
  }

  subscribeToSelection(selection: Selection, condition: WatchHandle): void {
    subscribe(
      this.#selections,
      JSON.stringify(selection),
      selection,
      condition,
    );
  }

  /** Wakes a step once, when the object has a later version than `metadata`. */
  wakeOnChange(
    metadata: KubeObject['metadata'],
    id: string,
    wake: Waiter['wake'],
  ): void {
    const key = keyOf(metadata);
    const waiters = this.#waiters.get(key) ?? new Map<string, Waiter>();
    waiters.set(id, { readVersion: metadata.resourceVersion, wake });
    this.#waiters.set(key, waiters);
    const entry = this.#entries.get(key);
    if (entry) {
      this.#wake(key, entry);
    }
  }

  cancelWake(id: string): void {
    for (const [key, waiters] of this.#waiters) {
      waiters.delete(id);
      if (waiters.size === 0) {
        this.#waiters.delete(key);
      }
    }
  }

  /** @param isListed - also projects an object that no condition follows yet */
  update(object: KubeObject, { isListed = false } = {}): void {
    const { namespace, name, resourceVersion, labels = {} } = object.metadata;
    const key = keyOf(object.metadata);
    const before = this.#entries.get(key);
    if (resourceVersion && before?.resourceVersion === resourceVersion) {
      return;
    }
    const isNeeded =
      isListed || this.watched.projectsAll || this.#subscriptions.has(key);
    const digest = isNeeded ? this.watched.computeDigest?.(object) : undefined;
    // On a shared branch, each commit changes every object, so this saves most projections.
    if (digest && digest === before?.digest && this.#ignoresCommits(key)) {
      const { state, earlierState = state, ...same } = before;
      const after = { ...same, resourceVersion, earlierState };
      this.#entries.set(key, after);
      this.#wake(key, after);
      return;
    }
    this.#replace(key, {
      namespace,
      name,
      resourceVersion,
      labels: object.metadata.deletionTimestamp ? undefined : labels,
      state: isNeeded ? this.#project(object) : undefined,
      digest,
    });
  }

  remove(object: ObjectName): void {
    this.#replace(keyOf(object), undefined);
  }

  /** Removes the objects that a complete list lacks. */
  keepOnly(listed: ObjectName[]): void {
    const keys = new Set(listed.map(keyOf));
    [...this.#entries.keys()]
      .filter(key => !keys.has(key))
      .forEach(key => this.#replace(key, undefined));
  }

  /** Notifies all conditions and steps, because changes may be missed from now on. */
  notifyAll(): void {
    [...this.#subscriptions.values(), ...this.#selections.values()]
      .flatMap(({ conditions }) => [...conditions.values()])
      .forEach(condition => void condition.changed());
    void this.wakeAll();
  }

  async wakeAll(): Promise<void> {
    const all = [...this.#waiters.values()].flatMap(it => [...it.values()]);
    this.#waiters.clear();
    await Promise.all(all.map(({ wake }) => wake()));
  }

  /** Drops the subscriptions that were last requested before a time. */
  evict(before: number): void {
    for (const all of [this.#subscriptions, this.#selections]) {
      for (const [key, { requestedAt }] of all) {
        if (requestedAt < before) {
          all.delete(key);
        }
      }
    }
  }

  #select(selection: Selection): Entry<T>[] {
    return [...this.#entries.values()].filter(toMatcher(selection));
  }

  #project(object: KubeObject): T | undefined {
    try {
      return this.watched.stateOf(object);
    } catch {
      // The condition's own read will report the error.
      return undefined;
    }
  }

  #replace(key: string, after: Entry<T> | undefined) {
    const before = this.#entries.get(key);
    if (after) {
      this.#entries.set(key, after);
    } else {
      this.#entries.delete(key);
    }
    this.#wake(key, after);
    const { namespace } = before ?? after ?? {};
    this.onChange?.(before?.state, after?.state);
    const hasSameLabels = isDeepStrictEqual(before?.labels, after?.labels);
    const moved = (hasSameLabels ? [] : [...this.#selections.values()])
      .filter(it => (it.namespace ?? namespace) === namespace)
      .filter(it => toMatcher(it)(before) !== toMatcher(it)(after))
      .flatMap(({ conditions }) => [...conditions.values()]);
    for (const condition of [...moved, ...this.#affected(key, before, after)]) {
      void condition.changed();
    }
  }

  #affected(key: string, before?: Entry<T>, after?: Entry<T>): WatchHandle[] {
    const all = this.#conditionsOf(key);
    // An entry can have both: a settled condition has the state at commit A, while
    // a release has read the object at B. A difference from either is a change.
    const known = [before?.earlierState, before?.state].filter(Boolean);
    if (all.length === 0 || known.length === 0 || !after?.state) {
      return all;
    }
    const isSame = known.every(state =>
      this.#ignoresCommits(key)
        ? exceptCommits(state) === exceptCommits(after.state)
        : isDeepStrictEqual(state, after.state),
    );
    return isSame ? [] : all;
  }

  #conditionsOf(key: string): WatchHandle[] {
    return [...(this.#subscriptions.get(key)?.conditions.values() ?? [])];
  }

  #ignoresCommits(key: string): boolean {
    return (
      this.watched.listsImages === true &&
      this.#conditionsOf(key).every(it => it.ignoresCommits?.())
    );
  }

  #wake(key: string, entry: Entry<T> | undefined) {
    const waiters = this.#waiters.get(key);
    for (const [id, { readVersion, wake }] of waiters ?? []) {
      // The step may have read a later version than the watch has delivered.
      const isSeen =
        entry?.resourceVersion === readVersion ||
        Number(entry?.resourceVersion) < Number(readVersion);
      if (!isSeen) {
        waiters?.delete(id);
        void wake();
      }
    }
    if (waiters?.size === 0) {
      this.#waiters.delete(key);
    }
  }
}

function subscribe<Details extends object>(
  all: Map<string, Subscription & Details>,
  key: string,
  details: Details,
  condition: WatchHandle,
) {
  const conditions = all.get(key)?.conditions ?? new Map();
  conditions.set(condition.key, condition);
  all.set(key, { ...details, conditions, requestedAt: performance.now() });
}

function toMatcher({ namespace, selector }: Selection) {
  const requirements = selector === undefined ? [] : parseSelector(selector);
  return (entry: Entry<unknown> | undefined) =>
    entry?.labels !== undefined &&
    (namespace ?? entry.namespace) === entry.namespace &&
    requirements !== undefined &&
    matchesLabels(requirements, entry.labels);
}

/** Keeps a hash that is part of an image's tag. */
function exceptCommits(state: unknown): string {
  return JSON.stringify(state).replace(/(?<![\w:.-])[0-9a-f]{40}\b/g, '');
}

export function keyOf({ namespace, name }: ObjectName): string {
  return `${namespace}/${name}`;
}

import { keyOf, ObjectName } from '../watch/ObjectIndex';
import { ApplicationEvent } from './ArgoCdClient';

/** Orders the events of overlapping streams, and tracks which Applications have arrived. */
export class StreamOverlap {
  /** The latest version of each Application since the catch-up began. */
  readonly #versions = new Map<string, number>();
  #pending = new Map<string, ObjectName>();
  #onLoaded?: () => void;

  get arrived(): string[] {
    return [...this.#versions.keys()];
  }

  get pending(): ReadonlyMap<string, ObjectName> {
    return this.#pending;
  }

  /** Resolves when the listed Applications have arrived. Argo CD does not mark their end. */
  waitFor(listed: ObjectName[]): Promise<void> {
    this.#pending = new Map(listed.map(it => [keyOf(it), it]));
    this.#versions.forEach((_, key) => this.#pending.delete(key));
    return this.#pending.size > 0
      ? new Promise(resolve => (this.#onLoaded = resolve))
      : Promise.resolve();
  }

  /** @returns false if this state or a later one has already arrived */
  accept({ type, application: { metadata } }: ApplicationEvent): boolean {
    const key = keyOf(metadata);
    if (this.#pending.delete(key) && this.#pending.size === 0) {
      this.#onLoaded?.();
    }
    // Argo CD also compares versions as numbers. A deletion can repeat the last one.
    const version = Number(metadata.resourceVersion);
    const latest = this.#versions.get(key) ?? -Infinity;
    if (type === 'DELETED' ? version < latest : version <= latest) {
      return false;
    }
    this.#versions.set(key, version);
    return true;
  }
}

import { keyOf } from '../watch/ObjectIndex';
import { ApplicationEvent } from './ArgoCdClient';

/** Merges the events of two streams while a new one replaces an old one. */
export class Handover {
  /** The Applications that the old stream has reported since the handover began. */
  readonly changed = new Set<string>();
  /** The Applications that the new stream has reported a change of. */
  readonly #followed = new Set<string>();
  #pending = new Set<string>();
  #onLoaded?: () => void;

  get pendingCount(): number {
    return this.#pending.size;
  }

  /** Resolves when the listed Applications have arrived. Argo CD does not mark their end. */
  waitFor(listed: string[]): Promise<void> {
    this.#pending = new Set(listed.filter(key => !this.changed.has(key)));
    return this.#pending.size > 0
      ? new Promise(resolve => (this.#onLoaded = resolve))
      : Promise.resolve();
  }

  /** @returns false if the other stream may have delivered a later state */
  accept(
    { type, application }: ApplicationEvent,
    from: 'old' | 'new',
  ): boolean {
    const key = keyOf(application.metadata);
    if (this.#pending.delete(key) && this.#pending.size === 0) {
      this.#onLoaded?.();
    }
    if (from === 'old') {
      this.changed.add(key);
      return !this.#followed.has(key);
    }
    if (type !== 'ADDED') {
      this.#followed.add(key);
    }
    return this.#followed.has(key) || !this.changed.has(key);
  }
}

import { setImmediate } from 'node:timers/promises';

interface Batch<Item, Result> {
  items: Item[];
  hasStarted: boolean;
  result: Promise<Result>;
}

/**
 * Runs one batch at a time for each key. An item never joins a batch that has
 * started, so a shared read is at least as recent as the call.
 */
export class KeyedBatcher<Item = void, Result = void> {
  /** The last unfinished batch of each key. */
  readonly #last = new Map<string, Batch<Item, Result>>();

  /** @param run - `hasWaited` is true if the batch was queued behind another */
  constructor(
    private readonly run: (
      key: string,
      items: Item[],
      hasWaited: boolean,
    ) => Promise<Result>,
  ) {}

  /** Returns the result of the item's batch. */
  add(key: string, item: Item): Promise<Result> {
    const last = this.#last.get(key);
    if (last && !last.hasStarted) {
      last.items.push(item);
      return last.result;
    }
    const batch: Batch<Item, Result> = {
      items: [item],
      hasStarted: false,
      result: Promise.allSettled([last?.result])
        .then(() => setImmediate())
        .then(() => {
          batch.hasStarted = true;
          return this.run(key, batch.items, last !== undefined);
        })
        .finally(() => {
          if (this.#last.get(key) === batch) {
            this.#last.delete(key);
          }
        }),
    };
    this.#last.set(key, batch);
    return batch.result;
  }

  isBusy(key: string): boolean {
    return this.#last.has(key);
  }

  /** Resolves when the batches requested so far have ended, even if they failed. */
  async idle(key: string): Promise<void> {
    await Promise.allSettled([this.#last.get(key)?.result]);
  }
}

import { WatchedCondition } from '@promotions/backstage-plugin-promotions-node';
import { setTimeout as sleep } from 'node:timers/promises';

interface Watched {
  conditions: Map<string, WatchedCondition>;
}

/** Notifies the conditions of changed objects in batches, each of which is one write. */
export class ChangeQueue {
  readonly #due = new Set<Watched>();
  #isRunning = false;

  constructor(
    private readonly pace: { batchSize: number; pauseMs: number },
    private readonly signal: AbortSignal,
  ) {}

  add(changed: Watched): void {
    this.#due.add(changed);
    if (!this.#isRunning) {
      void this.#run();
    }
  }

  async #run() {
    const { pace, signal } = this;
    this.#isRunning = true;
    while (this.#due.size > 0 && !signal.aborted) {
      const batch = [...this.#due].slice(0, pace.batchSize);
      batch.forEach(it => this.#due.delete(it));
      const conditions = batch.flatMap(it => [...it.conditions.values()]);
      await Promise.all(conditions.map(condition => condition.changed()));
      await sleep(pace.pauseMs, undefined, { signal }).catch(() => {});
    }
    this.#isRunning = false;
  }
}

import { StepRecord } from '@promotions/backstage-plugin-promotions-common';

/** Maximum delay before a deferred step is stored. */
const MAX_DELAY_MS = 500;

/**
 * Stores steps atomically.
 *
 * @throws LeaseLostError
 */
type SaveSteps = (steps: StepRecord[]) => Promise<void>;

/**
 * Batches the step writes of one session. A step without side effects can be
 * repeated, so its write may be deferred. Everything is flushed before the next
 * side effect.
 */
export class StepWriter {
  /** The latest unwritten state of each step, by index. */
  readonly #pending = new Map<number, StepRecord>();
  #lastWrite: Promise<void> = Promise.resolve();
  #timer?: NodeJS.Timeout;

  constructor(private readonly store: SaveSteps) {}

  /** @param canWait - whether the write may be deferred */
  async save(steps: StepRecord[], canWait = false): Promise<void> {
    steps.forEach(step => this.#pending.set(step.index, step));
    if (canWait) {
      this.#timer ??= setTimeout(() => {
        // The next flush retries the write and reports any error.
        this.flush().catch(() => undefined);
      }, MAX_DELAY_MS);
    } else {
      await this.flush();
    }
  }

  /** Resolves when all saved steps are stored. */
  async flush(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    // Serialize writes, so that an older state cannot overwrite a newer one.
    this.#lastWrite = this.#lastWrite
      .catch(() => undefined)
      .then(() => this.#write());
    await this.#lastWrite;
  }

  async #write(): Promise<void> {
    const steps = [...this.#pending.values()];
    if (steps.length > 0) {
      await this.store(steps);
      steps
        .filter(step => this.#pending.get(step.index) === step)
        .forEach(({ index }) => this.#pending.delete(index));
    }
  }
}

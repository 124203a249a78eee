import { StepRecord } from '@promotions/backstage-plugin-promotions-common';

/** So long people wait at most for what a step is doing. */
const LATEST_MS = 500;

/** Where steps are stored, all of them or none. @throws LeaseLostError */
type Store = (steps: StepRecord[]) => Promise<void>;

/**
 * Stores the steps of one look at work. A step that changes nothing can be done
 * again, so that it is stored together with what comes next: before anything
 * has an effect, everything before it is stored.
 */
export class StepWriter {
  /** By their places; the last state of each. */
  readonly #waiting = new Map<number, StepRecord>();
  #written: Promise<void> = Promise.resolve();
  #timer?: NodeJS.Timeout;

  constructor(private readonly store: Store) {}

  /** @param canWait - whether it may be stored with what comes next */
  async save(steps: StepRecord[], canWait = false): Promise<void> {
    steps.forEach(step => this.#waiting.set(step.index, step));
    if (canWait) {
      this.#timer ??= setTimeout(() => {
        // What has failed is tried again, and told, with what comes next.
        this.flush().catch(() => undefined);
      }, LATEST_MS);
    } else {
      await this.flush();
    }
  }

  /** Resolves when all that was saved is stored. */
  async flush(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    // One after the other, so that no earlier state comes last.
    this.#written = this.#written
      .catch(() => undefined)
      .then(() => this.#write());
    await this.#written;
  }

  async #write(): Promise<void> {
    const steps = [...this.#waiting.values()];
    if (steps.length > 0) {
      await this.store(steps);
      steps
        .filter(step => this.#waiting.get(step.index) === step)
        .forEach(({ index }) => this.#waiting.delete(index));
    }
  }
}

import { ServiceUnavailableError } from '@backstage/errors';

/** Brings derived data up to date, in rounds that its readers share. */
export class CatchUp {
  #last: Promise<void> = Promise.resolve();
  #next?: Promise<void>;
  #busySince?: number;
  #stopped = false;

  /** @param round - yields where it may be stopped */
  constructor(private readonly round: () => AsyncIterator<void>) {}

  /**
   * Ends when the data has all that was written before the call. A round that
   * is under way may have missed that, so callers share the one after it.
   */
  catchUp(): Promise<void> {
    if (!this.#next) {
      this.#next = this.#last.then(() => {
        this.#next = undefined;
        return this.#run();
      });
      this.#last = this.#next.catch(() => {});
    }
    return this.#next;
  }

  /** Whether it ended in time. Nobody waits for a round that is overdue already. */
  catchUpWithin(ms: number): Promise<boolean> {
    const isOverdue =
      this.#busySince !== undefined && Date.now() - this.#busySince >= ms;
    return new Promise((resolve, reject) => {
      const timer = setTimeout(resolve, isOverdue ? 0 : ms, false);
      this.catchUp()
        .then(() => resolve(true), reject)
        .finally(() => clearTimeout(timer));
    });
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#last;
  }

  async #run(): Promise<void> {
    this.#busySince = Date.now();
    try {
      const steps = this.round();
      while (!(await steps.next()).done) {
        if (this.#stopped) {
          throw new ServiceUnavailableError(
            'The backend is stopping. Try again.',
          );
        }
      }
    } finally {
      this.#busySince = undefined;
    }
  }
}

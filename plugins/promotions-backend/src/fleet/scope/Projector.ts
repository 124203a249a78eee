import { ServiceUnavailableError } from '@backstage/errors';
import { KeyedBatcher } from '../../lib/KeyedBatcher';

/** Updates derived data in rounds that concurrent readers share. */
export class Projector {
  readonly #rounds = new KeyedBatcher(() => this.#run());
  #busySince?: number;
  #stopped = false;

  /** @param round - yields at each point where it can be stopped */
  constructor(private readonly round: () => AsyncIterator<void>) {}

  /**
   * Resolves when the data includes all writes made before the call. A running
   * round may have missed some, so callers share the next one.
   */
  catchUp(): Promise<void> {
    return this.#rounds.add('');
  }

  /**
   * Returns whether the data caught up within the timeout. Does not wait if the
   * running round is already overdue.
   */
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
    await this.#rounds.idle('');
  }

  async #run(): Promise<void> {
    this.#busySince = Date.now();
    try {
      const steps = this.round();
      while (!(await steps.next()).done) {
        if (this.#stopped) {
          throw new ServiceUnavailableError(
            'The backend is shutting down. Try again.',
          );
        }
      }
    } finally {
      this.#busySince = undefined;
    }
  }
}

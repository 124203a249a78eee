import { LoggerService } from '@backstage/backend-plugin-api';
import { WakeRef } from '../database/Store';
import { KeyedBatcher } from '../lib/KeyedBatcher';
import { DueWork } from './WorkQueue';

const BATCH_SIZE = 1000;

/**
 * Scans the store for due work at the next due time, and at a fixed interval.
 * The interval retries failures, and finds earlier due times that other
 * processes wrote.
 */
export class DueWorkScanner {
  #due?: DueWork;
  #timer?: NodeJS.Timeout;
  /** When the timer fires, in epoch milliseconds. */
  #timerAt = Infinity;
  #stopped = true;
  readonly #scans = new KeyedBatcher(() => this.#scan());
  #hasMore = false;

  constructor(
    private readonly options: {
      /** Called with the due work. */
      found(work: WakeRef[]): void | Promise<void>;
      logger: LoggerService;
      now(): Date;
      intervalMs: number;
      /**
       * Maximum jitter for due times read from the store, so that the process
       * that wrote one scans first.
       */
      spreadMs?: number;
    },
  ) {}

  start(due: DueWork) {
    this.#due = due;
    this.#stopped = false;
    this.scanNow();
  }

  /** Resolves when the current scan has finished. */
  async stop() {
    this.#stopped = true;
    clearTimeout(this.#timer);
    await this.#scans.idle('');
  }

  /** Returns whether the time is earlier than the current timer. */
  schedule(at: string): boolean {
    const { now } = this.options;
    const millis = Math.max(Date.parse(at), now().getTime());
    if (this.#stopped || !(millis < this.#timerAt)) {
      return false;
    }
    this.#setTimer(millis);
    return true;
  }

  /**
   * Schedules a scan with jitter, because the process that wrote the time also
   * scans then.
   */
  scheduledElsewhere(at: string) {
    this.schedule(new Date(Date.parse(at) + this.#jitter()).toISOString());
  }

  scanNow() {
    void this.#scans.add('');
  }

  /**
   * Call when all found work is done. Scans again if the last batch was full.
   */
  drained() {
    if (this.#hasMore) {
      this.scanNow();
    }
  }

  /** Never throws. */
  async #scan() {
    if (this.#stopped) {
      return;
    }
    const { found, logger, now } = this.options;
    this.#hasMore = false;
    // A `schedule` call during the scan sets the timer itself.
    clearTimeout(this.#timer);
    this.#timerAt = Infinity;
    // Use one timestamp for both queries, so that nothing becomes due between
    // them.
    const at = now();
    try {
      const work = (await this.#due?.due(at, BATCH_SIZE)) ?? [];
      this.#hasMore = work.length >= BATCH_SIZE;
      if (work.length > 0 && !this.#stopped) {
        await found(work);
      }
    } catch (error) {
      logger.warn('Failed to scan for due work; retrying', error as Error);
    }
    await this.#arm(at);
  }

  async #arm(after: Date) {
    const { now, intervalMs } = this.options;
    let at = now().getTime() + intervalMs;
    try {
      const next = await this.#due?.nextDueAt(after);
      if (next) {
        at = Math.min(at, Date.parse(next) + this.#jitter());
      }
    } catch {
      // The next scan logs the error.
    }
    if (at < this.#timerAt) {
      this.#setTimer(at);
    }
  }

  #jitter(): number {
    return Math.random() * (this.options.spreadMs ?? 0);
  }

  #setTimer(at: number) {
    clearTimeout(this.#timer);
    if (this.#stopped) {
      return;
    }
    const { now, intervalMs } = this.options;
    this.#timerAt = at;
    this.#timer = setTimeout(
      () => this.scanNow(),
      // Timers ignore changes of the system clock, so a long delay could
      // outlast its due time and hide all later ones.
      Math.min(intervalMs, Math.max(0, at - now().getTime())),
    );
  }
}

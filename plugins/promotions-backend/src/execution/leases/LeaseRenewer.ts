import { LoggerService } from '@backstage/backend-plugin-api';
import { LeaseLostError, Store, WorkRef } from '../../database/Store';
import { Halt, throwIfHalted } from '../halt';

/**
 * Fraction of the lease duration after which an unrenewed lease counts as lost.
 */
const EXPIRY_FRACTION = 0.9;
/**
 * Fraction of the lease duration after which a side effect must renew it first.
 */
const FRESH_FRACTION = 0.6;

interface ClockReading {
  /** Monotonic time in milliseconds. */
  elapsed: number;
  /** Milliseconds since the Unix epoch. */
  wall: number;
}

/**
 * Renews the lease on a promotion or task. Halts the work when an abort is
 * requested, when the lease is lost, or when it may have expired because the
 * database does not respond.
 */
export class LeaseRenewer {
  readonly #controller = new AbortController();
  #timer?: NodeJS.Timeout;
  #deadline?: NodeJS.Timeout;
  #stopped = false;
  /** Clock readings taken before the last successful renewal. */
  #renewedAt?: ClockReading;

  constructor(
    private readonly options: {
      store: Pick<Store, 'extendLease'>;
      work: WorkRef;
      fence: number;
      leaseMs: number;
      now: () => Date;
      /** Monotonic clock in milliseconds. Defaults to `performance.now`. */
      elapsed?: () => number;
      logger: LoggerService;
      /** Set if the work knows of its abort, so that abort steps can run. */
      isAborted?: boolean;
    },
  ) {}

  /** Aborted with a {@link Halt}. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** Reads both clocks. Call before acquiring or renewing a lease. */
  static read(
    now: () => Date,
    elapsed = () => performance.now(),
  ): ClockReading {
    return { elapsed: elapsed(), wall: now().getTime() };
  }

  /** @param before - the reading taken before the lease was acquired */
  start(before: ClockReading) {
    this.#recordRenewal(before);
  }

  /** Renews the lease now, and halts the work if an abort was requested. */
  async check(): Promise<void> {
    clearTimeout(this.#timer);
    if (this.#stopped) {
      return;
    }
    const { store, work, fence, leaseMs, now, logger } = this.options;
    const before = this.#read();
    try {
      const { abortRequested } = await store.extendLease(
        work,
        fence,
        now(),
        leaseMs,
      );
      this.#recordRenewal(before);
      if (abortRequested && !this.options.isAborted) {
        this.halt('abort');
      }
    } catch (error) {
      if (error instanceof LeaseLostError) {
        this.halt('lost');
      } else {
        logger.warn(
          `Failed to renew the lease on ${work.kind} ${work.id}; retrying`,
          error as Error,
        );
        this.#scheduleRenewal();
      }
    }
  }

  /**
   * Ensures that the lease stays valid for a while, renewing it unless it was
   * renewed recently. The timers alone are not enough: they do not fire while
   * the process is paused.
   *
   * @throws LeaseLostError or Halt if the work must stop
   */
  async confirm(): Promise<void> {
    if (this.#stopped) {
      // The work has ended or was released.
      this.halt('lost');
    }
    throwIfHalted(this.signal);
    if (this.#isFresh()) {
      return;
    }
    await Promise.race([this.check(), this.#halted()]);
    throwIfHalted(this.signal);
    if (!this.#isFresh()) {
      // The database did not respond, or the process was paused again.
      this.halt('lost');
      throwIfHalted(this.signal);
    }
  }

  /**
   * Like `confirm`, for cleanup that must run even after an abort.
   *
   * @throws LeaseLostError if another worker may own the lease
   */
  async confirmHeld(): Promise<void> {
    if (!this.#stopped && !this.#isFresh()) {
      await this.check();
    }
    if (this.#stopped || !this.#isFresh()) {
      throw new LeaseLostError('Another worker may own the lease.');
    }
  }

  halt(kind: Halt['kind'], failure?: Error) {
    this.#controller.abort(new Halt(kind, failure));
  }

  stop() {
    this.#stopped = true;
    clearTimeout(this.#timer);
    clearTimeout(this.#deadline);
  }

  /**
   * Uses both clocks: the monotonic one stops while the machine sleeps, and the
   * wall clock can be adjusted.
   */
  #isFresh(): boolean {
    if (!this.#renewedAt) {
      return false;
    }
    const now = this.#read();
    const { elapsed, wall } = this.#renewedAt;
    const passed = Math.max(now.elapsed - elapsed, Math.abs(now.wall - wall));
    return passed < this.options.leaseMs * FRESH_FRACTION;
  }

  #read(): ClockReading {
    return LeaseRenewer.read(this.options.now, this.options.elapsed);
  }

  #halted(): Promise<void> {
    return new Promise(resolve => {
      this.signal.addEventListener('abort', () => resolve(), { once: true });
    });
  }

  #recordRenewal(since: ClockReading) {
    if (this.#renewedAt && this.#renewedAt.elapsed > since.elapsed) {
      // A later renewal has already completed.
      return;
    }
    this.#renewedAt = since;
    clearTimeout(this.#deadline);
    if (this.#stopped) {
      return;
    }
    const passed = this.#read().elapsed - since.elapsed;
    const rest = this.options.leaseMs * EXPIRY_FRACTION - passed;
    this.#deadline = setTimeout(() => this.halt('lost'), Math.max(0, rest));
    this.#scheduleRenewal();
  }

  #scheduleRenewal() {
    clearTimeout(this.#timer);
    if (!this.#stopped) {
      this.#timer = setTimeout(
        () => void this.check(),
        this.options.leaseMs / 3,
      );
    }
  }
}

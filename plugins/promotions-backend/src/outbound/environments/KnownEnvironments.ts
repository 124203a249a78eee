import { Environment } from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { Environments } from './Environments';

/** For so long a replica may not know what another one has changed. */
const AGE_MS = 5_000;
/** Longer than any lease: who is to stop waiting is told so before. */
const PATIENCE_MS = 300_000;
const RETRY_MS = 500;

/**
 * The environments of the configuration and of the database. As long as nothing
 * changes, they are the same object.
 */
export class KnownEnvironments {
  #known = new Environments([]);
  #read?: { at: number; done: Promise<void> };

  constructor(
    private readonly configured: () => readonly Environment[],
    private readonly listStored: () => Promise<Environment[]>,
    private readonly ageMs = AGE_MS,
  ) {}

  /** What is asked at the same time is read once. */
  readonly current = async (): Promise<Environments> => {
    const now = performance.now();
    if (!this.#read || now - this.#read.at >= this.ageMs) {
      const read = { at: now, done: this.#refresh() };
      this.#read = read;
      // What failed is tried again by whoever asks next.
      read.done.catch(() => this.forget());
    }
    await this.#read.done;
    return this.#known;
  };

  /** The last result of `current`, for callers that cannot wait. */
  readonly cached = (): Environments => this.#known;

  /** As `current`, for steps: they have not failed when the database is away. */
  readonly whenRead = async (): Promise<Environments> => {
    const end = performance.now() + PATIENCE_MS;
    for (;;) {
      try {
        return await this.current();
      } catch (error) {
        if (performance.now() >= end) {
          throw error;
        }
        await sleep(RETRY_MS);
      }
    }
  };

  /** Those of the database as somebody has just read them. */
  from(stored: readonly Environment[]): Environments {
    const all = [...this.configured(), ...stored].sort(
      (a, b) => a.position - b.position,
    );
    if (!isDeepStrictEqual(all, this.#known.all)) {
      this.#known = new Environments(all);
    }
    return this.#known;
  }

  /** Has them read again at once. */
  forget() {
    this.#read = undefined;
  }

  async #refresh(): Promise<void> {
    this.from(await this.listStored());
  }
}

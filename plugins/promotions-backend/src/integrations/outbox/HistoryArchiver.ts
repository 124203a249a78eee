import { LoggerService } from '@backstage/backend-plugin-api';
import { setTimeout as sleep } from 'node:timers/promises';
import { Store } from '../../database/Store';

/** Retention settings. Durations are in milliseconds. */
export interface HistoryLimits {
  /** Number of most recent records that are never archived. */
  keep: number;
  /** Minimum age of a record before it is archived. */
  for: number;
  /** Age at which archived records are deleted. Defaults to never. */
  archiveFor?: number;
  /** Number of records per batch. */
  batch: number;
}

export interface HistoryArchiverOptions {
  store: Pick<Store, 'archiveHistory' | 'deleteArchived'>;
  limits: HistoryLimits;
  now: () => Date;
  logger: LoggerService;
  /** Called after each batch with the number of records. */
  done?: (outcome: 'archived' | 'deleted', count: number) => void;
}

/** Pause between batches, so that other work is not starved. */
const PAUSE_MS = 20;

/** Archives finished history and deletes expired records from the archive. */
export class HistoryArchiver {
  constructor(private readonly options: HistoryArchiverOptions) {}

  /** Processes all pipelines in batches, until done or aborted. */
  async run(signal?: AbortSignal): Promise<void> {
    const archived = await this.#archive(signal);
    const deleted = await this.#delete(signal);
    if (archived + deleted > 0) {
      this.options.logger.info(
        `Archived ${archived} history records and deleted ${deleted} from the archive`,
      );
    }
  }

  async #archive(signal?: AbortSignal): Promise<number> {
    const { store, limits, now, done } = this.options;
    let total = 0;
    let after: string | undefined;
    do {
      const { moved, next } = await store.archiveHistory({
        before: before(now(), limits.for),
        keep: limits.keep,
        limit: limits.batch,
        after,
        now: now(),
      });
      done?.('archived', moved);
      total += moved;
      after = next;
      await sleep(PAUSE_MS);
    } while (after !== undefined && !signal?.aborted);
    return total;
  }

  async #delete(signal?: AbortSignal): Promise<number> {
    const { store, limits, now, done } = this.options;
    let total = 0;
    let deleted = limits.archiveFor === undefined ? 0 : limits.batch;
    while (
      limits.archiveFor !== undefined &&
      deleted === limits.batch &&
      !signal?.aborted
    ) {
      deleted = await store.deleteArchived(
        before(now(), limits.archiveFor),
        limits.batch,
      );
      done?.('deleted', deleted);
      total += deleted;
      await sleep(PAUSE_MS);
    }
    return total;
  }
}

function before(now: Date, ms: number): string {
  return new Date(now.getTime() - ms).toISOString();
}

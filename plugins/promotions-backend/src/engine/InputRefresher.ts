import { LoggerService } from '@backstage/backend-plugin-api';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import {
  resultWithin,
  Cache,
} from '@promotions/backstage-plugin-promotions-node/internal';

const MAX_AGE_MS = 60_000;
/** After this time the caller continues with stored data, as in an outage. */
export const MAX_REFRESH_MS = 3_000;

interface Options {
  /** Absent if documents are read at a configured interval. */
  readDocuments?(entityRef: string): Promise<void>;
  /** Returns undefined if all registries were checked after the time. */
  pollRegistries(
    pipelineId: string,
    before: Date,
  ): Promise<unknown> | undefined;
  now(): Date;
  logger: LoggerService;
}

/**
 * Rereads the slowly polled inputs of a pipeline when they are about to be
 * used. Never throws.
 */
export class InputRefresher {
  /** By entity or pipeline. Concurrent callers share a read, and a failed one is not repeated at once. */
  readonly #reads = new Cache<{ at: Date; running?: Promise<void> }>();

  constructor(private readonly options: Options) {}

  /**
   * Starts the reads that are due.
   *
   * @returns undefined if none is in progress, or else a promise for their end
   */
  refresh(
    summary: PipelineSummary,
    { registries }: { registries: boolean },
  ): Promise<unknown[]> | undefined {
    if (summary.state === 'Archived') {
      return undefined;
    }
    const { now, pollRegistries } = this.options;
    const before = new Date(now().getTime() - MAX_AGE_MS);
    const running = [
      this.#readDocuments(summary, before),
      registries &&
        this.#shared(summary.id, before, () =>
          pollRegistries(summary.id, before),
        ),
    ].filter(Boolean);
    return running.length > 0 ? Promise.all(running) : undefined;
  }

  #readDocuments({ entityRef, document }: PipelineSummary, before: Date) {
    const { readDocuments } = this.options;
    // Local files and templates have no URL, and are read by every sync.
    if (
      !readDocuments ||
      !document.url ||
      new Date(document.readAt ?? 0) >= before
    ) {
      return undefined;
    }
    return this.#shared(entityRef, before, () => readDocuments(entityRef));
  }

  #shared(
    key: string,
    before: Date,
    start: () => Promise<unknown> | undefined,
  ) {
    const last = this.#reads.get(key);
    const work = last && last.at >= before ? undefined : start();
    if (!work) {
      return last?.running;
    }
    const logged = work.catch(error =>
      this.options.logger.warn(
        'Failed to refresh a pipeline; using stored data',
        error,
      ),
    );
    const read: NonNullable<typeof last> = {
      at: this.options.now(),
      running: resultWithin(MAX_REFRESH_MS, logged).then(() => {
        read.running = undefined;
      }),
    };
    this.#reads.set(key, read);
    return read.running;
  }
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { Cache } from '@promotions/backstage-plugin-promotions-node/engine';
import { resultWithin } from '../lib/timeout';

const MAX_AGE_MS = 60_000;
/** After this time the caller continues with stored data, as in an outage. */
const MAX_WAIT_MS = 3_000;

interface Options {
  /** Absent if documents are read at a configured interval. */
  readDocuments?(entityRef: string): Promise<void>;
  /** Returns whether any registry was last checked before the time. */
  pollRegistries(pipelineId: string, before: Date): Promise<boolean>;
  now(): Date;
  logger: LoggerService;
}

/**
 * Rereads the slowly polled inputs of a pipeline when they are about to be
 * used. Never throws.
 */
export class InputRefresher {
  /** By entity or pipeline. Concurrent callers share a read, and a failed one is not repeated at once. */
  readonly #reads = new Cache<{ at: Date; done: Promise<boolean> }>();

  constructor(private readonly options: Options) {}

  /** @returns whether the stored pipeline may have changed */
  async refresh(
    summary: PipelineSummary,
    { registries }: { registries: boolean },
  ): Promise<boolean> {
    const { now } = this.options;
    if (summary.state === 'Archived') {
      return false;
    }
    const before = new Date(now().getTime() - MAX_AGE_MS);
    const results = await Promise.all([
      this.#readDocuments(summary, before),
      registries && this.#pollRegistries(summary.id, before),
    ]);
    return results.includes(true);
  }

  #readDocuments({ entityRef, document }: PipelineSummary, before: Date) {
    const { readDocuments } = this.options;
    // Local files and templates have no URL, and are read by every sync.
    if (
      !readDocuments ||
      !document.url ||
      new Date(document.readAt ?? 0) >= before
    ) {
      return false;
    }
    return this.#shared(entityRef, before, () =>
      readDocuments(entityRef).then(() => true),
    );
  }

  #pollRegistries(pipelineId: string, before: Date) {
    return this.#shared(pipelineId, before, async () => {
      const isPolled = await this.options.pollRegistries(pipelineId, before);
      if (!isPolled) {
        // Its last check can expire sooner than this entry.
        this.#reads.delete(pipelineId);
      }
      return isPolled;
    });
  }

  #shared(key: string, before: Date, work: () => Promise<boolean>) {
    let read = this.#reads.get(key);
    if (!read || read.at < before) {
      read = { at: this.options.now(), done: this.#waitFor(work()) };
      this.#reads.set(key, read);
    }
    return read.done;
  }

  async #waitFor(work: Promise<boolean>): Promise<boolean> {
    const logged = work.catch(error => {
      this.options.logger.warn(
        'Failed to refresh a pipeline; using stored data',
        error,
      );
      return false;
    });
    return (await resultWithin(MAX_WAIT_MS, logged)) ?? false;
  }
}

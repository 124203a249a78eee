import { LoggerService } from '@backstage/backend-plugin-api';
import { HistoryLookup } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  CommitHistory,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import { LRUCache } from 'lru-cache';
import { Outbounds, stagesOf } from '../../outbound';
import { Store } from '../../database/Store';
import { withTimeoutMessage } from '../../lib/timeout';

/** Maximum number of pipelines with cached results. */
const MAX_PIPELINES = 10_000;
/**
 * Maximum number of cached commits per pipeline. Well above the usual number of
 * pending reports.
 */
const MAX_COMMITS = 100;

export interface HistorySearchOptions {
  store: Pick<Store, 'readSnapshot'>;
  /** The commit histories that modules provide. */
  known(): readonly CommitHistory[];
  outboundFor: Outbounds['outboundFor'];
  /** Called when a result is available for the pipeline. */
  onResult(pipelineId: string): void;
  timeoutMs: number;
  logger: LoggerService;
}

type SearchResults = Record<string, string[]>;

/**
 * Checks whether a reported commit contains a promoted one. Results never
 * change, and the engine pass that uses them stores the outcome, so each
 * replica only caches them in memory.
 */
export class HistorySearch {
  readonly #results = new LRUCache<string, SearchResults>({
    max: MAX_PIPELINES,
  });
  readonly #running = new Map<string, AbortController>();

  constructor(private readonly options: HistorySearchOptions) {}

  resultsFor(pipelineId: string): SearchResults | undefined {
    return this.#results.get(pipelineId);
  }

  /** Starts the searches that are not already running. Never throws. */
  request(pipelineId: string, questions: readonly HistoryLookup[]): void {
    for (const question of questions) {
      const key = `${pipelineId} ${question.commit}`;
      if (!this.#running.has(key)) {
        const controller = new AbortController();
        this.#running.set(key, controller);
        void this.#request(pipelineId, question, controller.signal).finally(
          () => this.#running.delete(key),
        );
      }
    }
  }

  stop(): void {
    this.#running.forEach(controller => controller.abort());
  }

  async #request(
    pipelineId: string,
    question: HistoryLookup,
    stopped: AbortSignal,
  ): Promise<void> {
    const { logger, timeoutMs, onResult } = this.options;
    try {
      const held = await withTimeoutMessage(
        timeoutMs,
        `Timed out after ${timeoutMs} ms.`,
        signal => this.#find(pipelineId, question, signal),
        stopped,
      );
      this.#cacheResult(pipelineId, question.commit, held);
      onResult(pipelineId);
    } catch (error) {
      // The next engine pass retries the search.
      logger.warn(
        `Failed to search the history of reported commit ${question.commit}`,
        error as Error,
      );
    }
  }

  /**
   * Searches each repository separately, so that an inaccessible one does not
   * affect the others.
   */
  async #find(
    pipelineId: string,
    { commit, among }: HistoryLookup,
    signal: AbortSignal,
  ): Promise<string[]> {
    const { store, known, outboundFor, logger } = this.options;
    const snapshot = await store.readSnapshot(pipelineId, { freightLimit: 1 });
    if (!snapshot) {
      return [];
    }
    const held: string[] = [];
    for (const repository of new Set(among.map(item => item.repository))) {
      const own = among.filter(item => item.repository === repository);
      for (const history of known()) {
        const query = {
          repository,
          commit,
          among: [...new Set(own.map(item => item.commit))],
          outbound: outboundFor(snapshot.entity, {
            for: stagesOf(snapshot),
          }),
          signal,
          logger,
        };
        signal.throwIfAborted();
        held.push(...(await history.held(query).catch(emptyIfTerminal)));
      }
    }
    return held;
  }

  #cacheResult(pipelineId: string, commit: string, held: string[]) {
    const before = Object.entries(this.#results.get(pipelineId) ?? {});
    this.#results.set(
      pipelineId,
      Object.fromEntries([...before.slice(1 - MAX_COMMITS), [commit, held]]),
    );
  }
}

/** Treats a repository that is missing or not granted as having no matches. */
function emptyIfTerminal(error: unknown): string[] {
  if (isTerminal(error)) {
    return [];
  }
  throw error;
}

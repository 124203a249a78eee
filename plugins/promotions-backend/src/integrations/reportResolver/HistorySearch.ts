import { LoggerService } from '@backstage/backend-plugin-api';
import {
  CommitReading,
  HistoryLookup,
  lookupKey,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  CommitHistory,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import { Cache } from '@promotions/backstage-plugin-promotions-node/engine';
import { Outbounds, stagesOf } from '../../outbound';
import { Store } from '../../database/Store';
import { DesiredStateObserver } from '../../execution/desiredState/DesiredStateObserver';
import { EngineSnapshot } from '../../engine/changePipeline';
import { groupBy } from '../../lib/groupBy';
import { resultWithin, withTimeoutMessage } from '../../lib/timeout';

/**
 * Maximum number of cached results per pipeline. Well above the usual number of
 * pending reports.
 */
const MAX_RESULTS = 100;
/** How long a caller waits for git by default. */
const MAX_WAIT_MS = 1_000;

export interface HistorySearchOptions {
  store: Pick<Store, 'readSnapshot'>;
  readCommits: DesiredStateObserver['readCommits'];
  /** The commit histories that modules provide. */
  histories(): readonly CommitHistory[];
  outboundFor: Outbounds['outboundFor'];
  /** Called when a result is available for the pipeline. */
  onResult(pipelineId: string): void;
  timeoutMs: number;
  logger: LoggerService;
}

type SearchResults = Record<string, CommitReading>;

/**
 * Finds out which version a reported commit has. The engine pass that uses a
 * result stores the outcome, so each replica only caches them in memory.
 */
export class HistorySearch {
  readonly #results = new Cache<SearchResults>();
  readonly #failed = new Cache<true>();
  readonly #running = new Map<string, Promise<SearchResults>>();
  /** By commit, when the first of its running searches started. */
  readonly #startedAt = new Map<string, number>();
  readonly #stopped = new AbortController();

  constructor(private readonly options: HistorySearchOptions) {}

  resultsFor(pipelineId: string): SearchResults | undefined {
    return this.#results.get(pipelineId);
  }

  /** Runs the searches that are not already running. Never rejects. */
  async request(
    pipelineId: string,
    lookups: readonly HistoryLookup[],
  ): Promise<void> {
    await Promise.all(
      this.#start(pipelineId, lookups).map(async search => {
        if (Object.keys(await search).length > 0) {
          this.options.onResult(pipelineId);
        }
      }),
    );
  }

  /** Whether the last search that ended has failed. Another may be running. */
  hasFailed(pipelineId: string, lookup: HistoryLookup): boolean {
    return this.#failed.has(searchKey(pipelineId, lookup));
  }

  /** Adds the results of the searches that end in time. The others continue, and call `onResult`. */
  async read(
    snapshot: EngineSnapshot,
    lookups: HistoryLookup[],
    maxWaitMs = MAX_WAIT_MS,
  ): Promise<EngineSnapshot> {
    const { pipelineId } = snapshot;
    const searches = this.#start(pipelineId, lookups, snapshot);
    // Measured from the first search of a commit, so that a slow repository
    // does not delay every pipeline that reports it.
    const startedAt = Math.min(
      ...lookups.map(({ commit }) => this.#startedAt.get(commit) ?? Infinity),
      Date.now(),
    );
    const found = await resultWithin(
      Math.max(0, startedAt + maxWaitMs - Date.now()),
      Promise.all(searches),
    );
    if (!found) {
      void this.request(pipelineId, lookups);
    }
    const cached = this.resultsFor(pipelineId);
    const readings = Object.assign(
      {},
      snapshot.readings,
      cached,
      ...(found ?? []),
    );
    return { ...snapshot, readings };
  }

  stop(): void {
    this.#stopped.abort();
  }

  /** Starts one search per place, or joins those that are running. */
  #start(
    pipelineId: string,
    lookups: readonly HistoryLookup[],
    snapshot?: EngineSnapshot,
  ): Array<Promise<SearchResults>> {
    const keyOf = (it: HistoryLookup) => searchKey(pipelineId, it);
    const fresh = lookups.filter(it => !this.#running.has(keyOf(it)));
    for (const group of groupBy(fresh, it => JSON.stringify(it.place))) {
      const first = group.filter(it => !this.#startedAt.has(it.commit));
      first.forEach(({ commit }) => this.#startedAt.set(commit, Date.now()));
      const search = this.#search(pipelineId, group, snapshot).finally(() => {
        group.forEach(it => this.#running.delete(keyOf(it)));
        first.forEach(({ commit }) => this.#startedAt.delete(commit));
      });
      group.forEach(it => this.#running.set(keyOf(it), search));
    }
    return [...new Set(lookups.map(it => this.#running.get(keyOf(it))!))];
  }

  /** @param lookups - all of the same place */
  async #search(
    pipelineId: string,
    lookups: HistoryLookup[],
    snapshot: EngineSnapshot | undefined,
  ): Promise<SearchResults> {
    const { logger, timeoutMs, readCommits } = this.options;
    const [{ place }] = lookups;
    const commits = [...new Set(lookups.map(({ commit }) => commit))];
    const results: SearchResults = {};
    const search = async (signal: AbortSignal) => {
      const readings =
        place && (await readCommits(pipelineId, place, commits, snapshot));
      for (const lookup of lookups) {
        results[lookupKey(lookup)] ??= readings?.get(lookup.commit) ?? {
          contains: await this.#find(pipelineId, lookup, signal),
        };
      }
    };
    try {
      const message = `Timed out after ${timeoutMs} ms.`;
      await withTimeoutMessage(
        timeoutMs,
        message,
        search,
        this.#stopped.signal,
      );
      this.#cacheResults(pipelineId, results);
      lookups.forEach(it => this.#failed.delete(searchKey(pipelineId, it)));
      return results;
    } catch (error) {
      // The resolver retries the search.
      if (!this.#stopped.signal.aborted) {
        lookups.forEach(it =>
          this.#failed.set(searchKey(pipelineId, it), true),
        );
      }
      const commit = commits.at(-1);
      logger.warn(`Failed to read reported commit ${commit}`, error as Error);
      return {};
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
    const { store, histories, outboundFor, logger } = this.options;
    const snapshot =
      among.length > 0 &&
      (await store.readSnapshot(pipelineId, { partial: true }));
    if (!snapshot) {
      return [];
    }
    const held: string[] = [];
    for (const repository of new Set(among.map(item => item.repository))) {
      const own = among.filter(item => item.repository === repository);
      for (const history of histories()) {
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

  #cacheResults(pipelineId: string, results: SearchResults) {
    const all = Object.entries({ ...this.resultsFor(pipelineId), ...results });
    this.#results.set(pipelineId, Object.fromEntries(all.slice(-MAX_RESULTS)));
  }
}

function searchKey(pipelineId: string, lookup: HistoryLookup): string {
  return `${pipelineId} ${lookupKey(lookup)}`;
}

/** Treats a repository that is missing or not granted as having no matches. */
function emptyIfTerminal(error: unknown): string[] {
  if (isTerminal(error)) {
    return [];
  }
  throw error;
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { CommitReading } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CommitHistory,
  HistoryQuery,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import {
  resultWithin,
  Cache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { LRUCache } from 'lru-cache';
import pLimit, { LimitFunction } from 'p-limit';
import {
  HistoryLookup,
  lookupKey,
} from '../../planner/pass/deployments/resolveRevision';
import { Outbounds, stagesOf } from '../../outbound';
import { Store } from '../../database/Store';
import { DesiredStateObserver } from '../../execution/desiredState/DesiredStateObserver';
import { withTimeoutMessage } from '../../lib/timeout';
import { EngineSnapshot } from '../../engine/administration/rules';

/**
 * Maximum number of cached results per pipeline. Well above the usual number of
 * pending reports.
 */
const MAX_RESULTS = 100;
/** How long a caller waits for git by default. */
const MAX_WAIT_MS = 1_000;
/**
 * Git serves a repository's searches one by one. If all ran at once, their
 * timeouts would expire while they wait, and their retries would wait again.
 */
const MAX_SEARCHES_PER_REPOSITORY = 20;
/** How long a reported commit may take to reach the git host's replica. */
const MAX_REPLICATION_MS = 5 * 60_000;

export interface HistorySearchOptions {
  store: Pick<Store, 'readSnapshot'>;
  readCommits: DesiredStateObserver['readCommits'];
  /** The commit histories that modules provide. */
  histories(): readonly CommitHistory[];
  outboundFor: Outbounds['outboundFor'];
  /** Called when a result is available for the pipeline. */
  onResult(pipelineId: string): void;
  timeoutMs: number;
  now(): Date;
  logger: LoggerService;
}

type SearchResults = Record<string, CommitReading>;

interface SearchQueue {
  limit: LimitFunction;
  size: number;
  /** Whether the last search that ended has failed. */
  isFailing?: boolean;
}

/**
 * Finds out which version a reported commit has. The engine pass that uses a
 * result stores the outcome, so each replica only caches them in memory.
 */
export class HistorySearch {
  readonly #results = new Cache<SearchResults>();
  /**
   * Recent results, outside the memory budget that the caches share. If a result
   * were evicted before a pass has used it, the search would have to run again.
   */
  readonly #recent = new LRUCache<string, SearchResults>({
    max: 1_000,
    ttl: 60_000,
    ttlAutopurge: true,
  });
  readonly #failed = new Cache<true>();
  /** By commit, when it was first found to be missing. */
  readonly #missingSince = new Cache<number>();
  /** By repository, while it has searches. */
  readonly #queues = new Map<string, SearchQueue>();
  readonly #running = new Map<string, Promise<SearchResults>>();
  /** By commit, when the first of its running searches started. */
  readonly #startedAt = new Map<string, number>();
  readonly #stopped = new AbortController();

  constructor(private readonly options: HistorySearchOptions) {}

  resultsFor(pipelineId: string): SearchResults | undefined {
    return this.#results.get(pipelineId) ?? this.#recent.get(pipelineId);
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

  /** Whether its last search, or that of its repository, has failed. Another may be running. */
  hasFailed(pipelineId: string, lookup: HistoryLookup): boolean {
    return (
      this.#failed.has(searchKey(pipelineId, lookup)) ||
      this.#queues.get(queueKey(pipelineId, lookup))?.isFailing === true
    );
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
    for (const group of Map.groupBy(fresh, it =>
      JSON.stringify(it.place),
    ).values()) {
      const first = group.filter(it => !this.#startedAt.has(it.commit));
      first.forEach(({ commit }) => this.#startedAt.set(commit, Date.now()));
      const search = this.#enqueue(pipelineId, group, snapshot).finally(() => {
        group.forEach(it => this.#running.delete(keyOf(it)));
        first.forEach(({ commit }) => this.#startedAt.delete(commit));
      });
      group.forEach(it => this.#running.set(keyOf(it), search));
    }
    return [...new Set(lookups.map(it => this.#running.get(keyOf(it))!))];
  }

  /** @param lookups - all of the same place */
  async #enqueue(
    pipelineId: string,
    lookups: HistoryLookup[],
    snapshot: EngineSnapshot | undefined,
  ): Promise<SearchResults> {
    const { logger, timeoutMs } = this.options;
    const stopped = this.#stopped.signal;
    const repository = queueKey(pipelineId, lookups[0]);
    const queue = this.#queues.get(repository) ?? {
      limit: pLimit(MAX_SEARCHES_PER_REPOSITORY),
      size: 0,
    };
    this.#queues.set(repository, queue);
    queue.size++;
    let results: SearchResults = {};
    try {
      results = await queue.limit(() =>
        withTimeoutMessage(
          timeoutMs,
          `Timed out after ${timeoutMs} ms.`,
          signal => this.#search(pipelineId, lookups, snapshot, signal),
          stopped,
        ),
      );
      queue.isFailing = false;
      this.#cacheResults(pipelineId, results);
    } catch (error) {
      if (stopped.aborted) {
        return results;
      }
      queue.isFailing = true;
      const { commit } = lookups.at(-1)!;
      logger.warn(`Failed to read reported commit ${commit}`, error as Error);
    } finally {
      if (--queue.size === 0) {
        this.#queues.delete(repository);
      }
    }
    // The resolver retries those without a result.
    for (const lookup of lookups) {
      const key = searchKey(pipelineId, lookup);
      if (results[lookupKey(lookup)]) {
        this.#failed.delete(key);
      } else {
        this.#failed.set(key, true);
      }
    }
    return results;
  }

  /** Omits the missing commits that may still arrive. */
  async #search(
    pipelineId: string,
    lookups: HistoryLookup[],
    snapshot: EngineSnapshot | undefined,
    signal: AbortSignal,
  ): Promise<SearchResults> {
    const [{ place }] = lookups;
    const commits = [...new Set(lookups.map(({ commit }) => commit))];
    const read = (some: string[]) =>
      place && this.options.readCommits(pipelineId, place, some, snapshot);
    const readings = await read(commits);
    const results: SearchResults = {};
    for (const [lookup] of Map.groupBy(lookups, lookupKey).values()) {
      const { commit, among } = lookup;
      let fields = readings?.get(commit);
      const { contains, isMissing } =
        fields || among.length === 0
          ? { contains: [], isMissing: !fields && readings?.has(commit) }
          : await this.#find(pipelineId, lookup, signal);
      if (contains.length > 0 && readings?.has(commit)) {
        // Read the files again, because the commit may have arrived since the first read.
        // Its version fields take precedence over the promoted commits that it contains.
        fields = (await read([commit]))?.get(commit);
      }
      if (!isMissing || !this.#mayArrive(commit)) {
        results[lookupKey(lookup)] = fields ?? { contains };
      }
    }
    return results;
  }

  #mayArrive(commit: string): boolean {
    const now = this.options.now().getTime();
    const since = this.#missingSince.get(commit) ?? now;
    this.#missingSince.set(commit, since);
    return now - since < MAX_REPLICATION_MS;
  }

  /**
   * Searches each repository separately, so that an inaccessible one does not
   * affect the others.
   */
  async #find(
    pipelineId: string,
    { commit, among }: HistoryLookup,
    signal: AbortSignal,
  ): Promise<{ contains: string[]; isMissing: boolean }> {
    const { store, histories, outboundFor, logger } = this.options;
    const snapshot = await store.readSnapshot(pipelineId, { partial: true });
    if (!snapshot) {
      return { contains: [], isMissing: false };
    }
    const found: Array<string[] | undefined> = [];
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
        try {
          found.push(await ancestorsIn(history, query));
        } catch (error) {
          // A repository that does not exist or is not granted has no matches.
          if (!isTerminal(error)) {
            throw error;
          }
        }
      }
    }
    return {
      contains: found.flatMap(it => it ?? []),
      isMissing: found.length > 0 && found.every(it => !it),
    };
  }

  #cacheResults(pipelineId: string, results: SearchResults) {
    const all = Object.entries({ ...this.resultsFor(pipelineId), ...results });
    const latest = Object.fromEntries(all.slice(-MAX_RESULTS));
    this.#results.set(pipelineId, latest);
    this.#recent.set(pipelineId, latest);
  }
}

function searchKey(pipelineId: string, lookup: HistoryLookup): string {
  return `${pipelineId} ${lookupKey(lookup)}`;
}

/** Pipelines whose repository is unknown must not share its failures. */
function queueKey(pipelineId: string, { among }: HistoryLookup): string {
  return among.at(0)?.repository ?? pipelineId;
}

/** Returns undefined if the repository lacks the commit. */
async function ancestorsIn(history: CommitHistory, query: HistoryQuery) {
  const held = await history.held(query);
  if (held.length > 0 || !history.describe) {
    return held;
  }
  // The commit may have arrived since the first call.
  return (await history.describe(query)) && history.held(query);
}

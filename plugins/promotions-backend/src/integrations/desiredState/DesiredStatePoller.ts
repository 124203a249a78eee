import { LoggerService } from '@backstage/backend-plugin-api';
import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import pLimit, { LimitFunction } from 'p-limit';
import { placeKey } from '../../planner/pass/state/desiredStates';
import { Store } from '../../database/Store';
import { DesiredStateObserver } from '../../execution/desiredState/DesiredStateObserver';
import { hasVersionInGit } from '../../execution/desiredState/destinations';
import { pathsOf } from '../../execution/desiredState/fieldValues';
import { messageOf } from '../../lib/messageOf';
import { unaffectedStates } from './unaffectedStates';

/** Number of pipelines that are observed, and repositories polled, at a time. */
const CONCURRENCY = 3;
/**
 * Number of pipelines with a stored state that are observed at startup. The rest
 * are postponed, and each poll rechecks this many of them.
 */
const MAX_ROUTINE_OBSERVATIONS = 10;
/**
 * Number of polls between retries of a state that has an error. It is retried even without
 * a new commit, because the cause can be outside the repository, such as a missing grant.
 */
const ROUNDS_BETWEEN_RETRIES = 10;

type Row = Awaited<ReturnType<Store['listDesiredStates']>>[number];

/**
 * Keeps the desired states current. It requests the branch heads once per
 * repository, and observes only the stages whose files have changed.
 */
export class DesiredStatePoller {
  /** For each desired state, the head or the error of the last poll. */
  #checked = new Map<string, string>();
  readonly #documents = new Map<string, string>();
  /** Work that has not started yet, which later requests share. */
  readonly #queued = new Map<string, Promise<boolean>>();
  readonly #observations = pLimit(CONCURRENCY);
  readonly #polls = pLimit(CONCURRENCY);
  /** Pipelines that this process has not observed, which polls recheck a few at a time. */
  readonly #postponed = new Set<string>();
  /** The pipelines that had a stored state when this process started. */
  #observedEarlier?: Promise<Set<string>>;
  readonly #searchedReleases = new Cache<true>();
  #firstObservations = 0;
  #round = 0;
  #isStopped = false;

  constructor(
    private readonly store: Pick<Store, 'listDesiredStates' | 'readWatched'>,
    private readonly observer: DesiredStateObserver,
    private readonly logger: LoggerService,
  ) {}

  /** Observes a pipeline whose stages are new to this process. */
  watch(pipelineId: string, { stages }: Pipeline): void {
    const pushing = stages.filter(hasVersionInGit);
    const document = JSON.stringify(pushing);
    const known = this.#documents.get(pipelineId);
    if (document === (known ?? '[]')) {
      return;
    }
    this.#documents.set(pipelineId, document);
    void (known ? this.#observe(pipelineId) : this.#observeFirst(pipelineId));
  }

  forget(pipelineId: string): void {
    this.#documents.delete(pipelineId);
    this.#postponed.delete(pipelineId);
  }

  stop(): void {
    this.#isStopped = true;
    this.observer.stop();
  }

  async pollAll(): Promise<void> {
    const rows = await this.store.listDesiredStates();
    const retries = ++this.#round % ROUNDS_BETWEEN_RETRIES === 0;
    const keys = new Set(rows.filter(it => !(retries && it.error)).map(keyOf));
    this.#checked = new Map(
      [...this.#checked].filter(([key]) => keys.has(key)),
    );
    await Promise.all(
      [...Map.groupBy(rows, row => repositoryKey(row.repository)).values()].map(
        group => this.#polls(() => this.#poll(group)),
      ),
    );
    const next = [...this.#postponed].slice(0, MAX_ROUTINE_OBSERVATIONS);
    await Promise.all(next.map(id => this.#recheck(id)));
  }

  /** Polls a repository that has received a push. Never throws. */
  async pushed(url: string): Promise<void> {
    const key = repositoryKey(url);
    await this.#once(`repository ${key}`, this.#polls, async () => {
      const rows = await this.store.listDesiredStates();
      await this.#poll(rows.filter(it => repositoryKey(it.repository) === key));
      return true;
    });
  }

  /**
   * Reads git once for each external release that was reported without its commit.
   * The next poll could come after the next release. Never throws.
   */
  async findReleaseCommits(snapshot: PipelineSnapshot): Promise<void> {
    const { pipelineId, current, desiredStates } = snapshot;
    const keys = current
      .filter(({ external: it }) => it && !it.commit && !it.firstSighting)
      .filter(({ stage }) => desiredStates.some(it => it.stage === stage))
      .map(({ stage, since }) => JSON.stringify([pipelineId, stage, since]))
      .filter(key => !this.#searchedReleases.has(key));
    keys.forEach(key => this.#searchedReleases.set(key, true));
    if (keys.length > 0) {
      await this.#once(`releases of ${pipelineId}`, this.#observations, () =>
        this.observer.observe(pipelineId),
      );
    }
  }

  async #poll(rows: Row[]): Promise<void> {
    const results = await this.#compare(rows).catch(error =>
      rows.map(row => ({
        row,
        outcome: messageOf(error),
        isDue: this.#checked.get(keyOf(row)) !== messageOf(error),
      })),
    );
    await Promise.all(
      [...Map.groupBy(results, ({ row }) => row.pipelineId).values()].map(
        async group => {
          const isDue = group.some(it => it.isDue);
          if (!isDue || (await this.#observe(group[0].row.pipelineId))) {
            group.forEach(it => this.#checked.set(keyOf(it.row), it.outcome));
          }
        },
      ),
    );
  }

  /** Finds the desired states of one repository that must be read again. */
  async #compare(rows: Row[]) {
    const { files } = this.observer.reader;
    // The request needs the grant of one of the stages.
    const first = rows.find(({ error }) => error === undefined) ?? rows.at(0);
    const pipeline = first && (await this.store.readWatched(first.pipelineId));
    if (!files || !first || !pipeline || this.#isStopped) {
      return [];
    }
    return this.observer.reader.query(pipeline, first, async query => {
      const { heads } = await files.branches({ ...query, fresh: true });
      const since = (row: Row) =>
        this.#checked.get(keyOf(row)) ??
        (row.error ? '' : (row.searchedCommit ?? ''));
      const results = [];
      for (const onBranch of Map.groupBy(rows, it => it.branch).values()) {
        const [{ branch }] = onBranch;
        const head = heads.get(branch) ?? 'missing';
        const behind = onBranch.filter(
          row =>
            since(row) !== head &&
            row.error === undefined &&
            /^\w+$/.test(since(row)),
        );
        const branchQuery = { ...query, branch, head };
        const unaffected = new Set(
          behind.length > 0 && heads.has(branch)
            ? await files.open(branchQuery, git =>
                unaffectedStates(git, head, behind, since),
              )
            : [],
        );
        const isAffected = unaffected.size < behind.length;
        if ((isAffected || isShared(onBranch)) && heads.has(branch)) {
          // Preload the files in one read, which all observations and reports of this commit share.
          const paths = pathsOf(onBranch.flatMap(({ fields }) => fields));
          await files.sharedReader(branchQuery).read([head], paths);
        }
        results.push(
          ...onBranch.map(row => ({
            row,
            outcome: head,
            isDue: since(row) !== head && !unaffected.has(row),
          })),
        );
      }
      return results;
    });
  }

  /**
   * Observes a pipeline for the first time in this process. At startup, that applies to all
   * pipelines, so most of those with a stored state are postponed: polls keep it current.
   */
  async #observeFirst(pipelineId: string): Promise<void> {
    this.#observedEarlier ??= this.store.listDesiredStates().then(
      rows => {
        // Poll the repositories that many pipelines share right away, so that
        // their files are loaded when the first deployment reports arrive.
        [...Map.groupBy(rows, row => repositoryKey(row.repository)).values()]
          .filter(isShared)
          .forEach(([{ repository }]) => void this.pushed(repository));
        return new Set(rows.map(row => row.pipelineId));
      },
      () => new Set(),
    );
    if (
      (await this.#observedEarlier).has(pipelineId) &&
      ++this.#firstObservations > MAX_ROUTINE_OBSERVATIONS
    ) {
      this.#postponed.add(pipelineId);
    } else {
      await this.#observe(pipelineId);
    }
  }

  /** The document, the grants or the code may have changed since the last observation. */
  async #recheck(pipelineId: string): Promise<void> {
    this.#postponed.delete(pipelineId);
    const isCurrent = () => this.observer.recheck(pipelineId);
    if (
      !(await this.#once(
        `pipeline ${pipelineId} again`,
        this.#observations,
        isCurrent,
      ))
    ) {
      await this.#observe(pipelineId);
    }
  }

  #observe(pipelineId: string): Promise<boolean> {
    this.#postponed.delete(pipelineId);
    return this.#once(`pipeline ${pipelineId}`, this.#observations, () =>
      this.observer.observe(pipelineId, { fresh: false }),
    );
  }

  /** @returns whether the work succeeded */
  #once(name: string, limit: LimitFunction, run: () => Promise<boolean>) {
    const queued =
      this.#queued.get(name) ??
      limit(async () => {
        this.#queued.delete(name);
        try {
          return !this.#isStopped && (await run());
        } catch (error) {
          if (!this.#isStopped) {
            this.logger.warn(
              `Failed to read the desired state of ${name}`,
              error as Error,
            );
          }
          return false;
        }
      });
    this.#queued.set(name, queued);
    return queued;
  }
}

function isShared(rows: Row[]): boolean {
  return new Set(rows.map(it => it.pipelineId)).size > MAX_ROUTINE_OBSERVATIONS;
}

/**
 * Key of a state's last poll result. It includes the outcome of the last
 * observation, so that a new observation invalidates that result.
 */
function keyOf(row: Row): string {
  const { pipelineId, searchedCommit, error } = row;
  return JSON.stringify([pipelineId, placeKey(row), searchedCommit, error]);
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import {
  placeKey,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/engine';
import pLimit from 'p-limit';
import { Store } from '../../database/Store';
import { DesiredStateObserver } from '../../execution/desiredState/DesiredStateObserver';
import { pushesToGit } from '../../execution/desiredState/destinations';
import { groupBy } from '../../lib/groupBy';
import { messageOf } from '../../lib/messageOf';

/** Number of pipelines that are observed, and repositories polled, at a time. */
const CONCURRENCY = 3;
/** Above this number of new commits, every stage on the branch is observed. */
const MAX_COMMITS = 1_000;
/** An unknown state can have a cause outside its repository, such as a grant. */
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
  #round = 0;
  #isStopped = false;

  constructor(
    private readonly store: Pick<Store, 'listDesiredStates' | 'readWatched'>,
    private readonly observer: DesiredStateObserver,
    private readonly logger: LoggerService,
  ) {}

  /** Observes a pipeline whose stages are new to this process. */
  watch(pipelineId: string, { stages }: Pipeline): void {
    const pushing = stages.filter(pushesToGit);
    const document = JSON.stringify(pushing);
    if (document !== (this.#documents.get(pipelineId) ?? '[]')) {
      this.#documents.set(pipelineId, document);
      void this.#observe(pipelineId);
    }
  }

  forget(pipelineId: string): void {
    this.#documents.delete(pipelineId);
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
      groupBy(rows, row => repositoryKey(row.repository)).map(group =>
        this.#polls(() => this.#poll(group)),
      ),
    );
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

  async #poll(rows: Row[]): Promise<void> {
    const results = await this.#compare(rows).catch(error =>
      rows.map(row => ({
        row,
        outcome: messageOf(error),
        isDue: this.#checked.get(keyOf(row)) !== messageOf(error),
      })),
    );
    await Promise.all(
      groupBy(results, ({ row }) => row.pipelineId).map(async group => {
        const isDue = group.some(it => it.isDue);
        if (!isDue || (await this.#observe(group[0].row.pipelineId))) {
          group.forEach(it => this.#checked.set(keyOf(it.row), it.outcome));
        }
      }),
    );
  }

  /** Finds the desired states of one repository that must be read again. */
  async #compare(rows: Row[]) {
    const { files } = this.observer;
    // The request needs the grant of one of the stages.
    const first = rows.find(({ error }) => error === undefined) ?? rows.at(0);
    const pipeline = first && (await this.store.readWatched(first.pipelineId));
    if (!files || !first || !pipeline || this.#isStopped) {
      return [];
    }
    return this.observer.query(pipeline, first, async query => {
      const { heads } = await files.branches({ ...query, fresh: true });
      const since = (row: Row) =>
        this.#checked.get(keyOf(row)) ?? (row.error ? '' : row.searchedCommit);
      const results = [];
      for (const group of groupBy(rows, it => `${it.branch} ${since(it)}`)) {
        const [{ branch }] = group;
        const after = since(group[0]);
        const head = heads.get(branch) ?? 'missing';
        const log =
          after && after !== head && heads.has(branch)
            ? await files.open({ ...query, branch, head }, async git =>
                /^\w+$/.test(after) && (await git.contains(head, after))
                  ? git.log({ after, to: head, limit: MAX_COMMITS })
                  : undefined,
              )
            : undefined;
        const changed = new Set(log?.flatMap(({ paths }) => paths));
        const isUnaffected = ({ error, fields }: Row) =>
          log &&
          log.length < MAX_COMMITS &&
          error === undefined &&
          !fields.some(({ path }) => changed.has(path));
        results.push(
          ...group.map(row => ({
            row,
            outcome: head,
            isDue: after !== head && !isUnaffected(row),
          })),
        );
      }
      return results;
    });
  }

  #observe(pipelineId: string): Promise<boolean> {
    return this.#once(`pipeline ${pipelineId}`, this.#observations, () =>
      this.observer.observe(pipelineId, { fresh: false }),
    );
  }

  /** @returns whether the work succeeded */
  #once(name: string, limit: pLimit.Limit, run: () => Promise<boolean>) {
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

/** A new observation makes the result of the last poll obsolete. */
function keyOf(row: Row): string {
  const { pipelineId, searchedCommit, error } = row;
  return JSON.stringify([pipelineId, placeKey(row), searchedCommit, error]);
}

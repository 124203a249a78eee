import { LoggerService } from '@backstage/backend-plugin-api';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { Application } from '../argocd/application';
import { WATCHED_APPLICATIONS } from '../argocd/state';
import { keyOf, ObjectIndex, ObjectName } from '../watch/ObjectIndex';
import { IDLE_TIMEOUT_MS } from '../watch/ObjectWatch';
import { sortImages } from '../workloads/images';
import { ArgoCdClient } from './ArgoCdClient';
import {
  ApplicationInventory,
  ApplicationSummary,
  SummaryFilter,
} from './inventory';
import { toApiState, toSummary } from './projection';
import { WorkloadCache } from './WorkloadCache';

export type SummaryListener = Parameters<ApplicationInventory['onChange']>[0];

/** The projections of an instance's Applications. */
export class ApplicationCache {
  readonly index = new ObjectIndex({
    ...WATCHED_APPLICATIONS,
    stateOf: toApiState,
    // Summaries take their images from the state, so compute it for every update of an Application.
    computeDigest: undefined,
  });
  readonly workloads: WorkloadCache;
  readonly #summaries = new Map<string, ApplicationSummary>();
  readonly #listeners: SummaryListener[] = [];
  /** Applications that were deleted, or that the account may no longer read. */
  readonly #removed = new Cache<{
    summary: ApplicationSummary;
    isDeleted?: boolean;
  }>();
  #needsImages?: SummaryFilter;

  constructor(
    private readonly client: ArgoCdClient,
    logger: LoggerService,
  ) {
    this.workloads = new WorkloadCache(client, logger);
  }

  list(): ApplicationSummary[] {
    return [...this.#summaries.values()];
  }

  find(object: ObjectName): ApplicationSummary | undefined {
    return this.#summaries.get(keyOf(object));
  }

  onChange(listener: SummaryListener): void {
    this.#listeners.push(listener);
  }

  /** Adds the images that need a request to the selected summaries, now and after each change. */
  async loadImages(needsImages: SummaryFilter): Promise<void> {
    this.#needsImages = needsImages;
    await Promise.all(
      this.list()
        .filter(needsImages)
        .map(it => this.#loadImages(it)),
    );
  }

  update(application: Application): void {
    const summary = toSummary(application);
    this.index.update(application, { isListed: true });
    this.#removed.delete(keyOf(summary));
    const state = this.index.find(summary)?.state;
    const images = state?.images ?? this.find(summary)?.images;
    this.#store({ ...summary, images });
    // The result of a running sync will probably name the images.
    if (this.#needsImages?.(summary) && state?.reason !== 'Syncing') {
      void this.#loadImages(summary);
    }
  }

  delete(object: ObjectName): void {
    const summary = this.find(object);
    if (summary) {
      this.#remove(summary, true);
    }
  }

  /** Removes the Applications that a complete list lacks, and unused subscriptions. */
  keepOnly(keys: Set<string>): void {
    this.list()
      .filter(it => !keys.has(keyOf(it)))
      .forEach(it => this.#remove(it));
    this.index.evict(performance.now() - IDLE_TIMEOUT_MS);
  }

  /** Returns the last summary of an Application that was cached, if Argo CD confirms its deletion. */
  async findDeleted(
    object: ObjectName,
  ): Promise<ApplicationSummary | undefined> {
    const removed = this.#removed.get(keyOf(object));
    if (removed) {
      removed.isDeleted ??= await this.client.isDeleted({
        ...object,
        project: removed.summary.project,
      });
    }
    return removed?.isDeleted ? removed.summary : undefined;
  }

  async #loadImages(object: ObjectName) {
    const findState = () => this.index.find(object)?.state;
    const { images: known, workloadList: list } = findState() ?? {};
    const live = !known && list && (await this.workloads.get(object, list));
    const summary = this.find(object);
    if (live && summary && findState()?.workloadList?.key === list.key) {
      const images = sortImages(live.flatMap(it => it.images));
      this.#store({ ...summary, images });
    }
  }

  #store(after: ApplicationSummary) {
    const before = this.find(after);
    if (!isDeepStrictEqual(before, after)) {
      this.#summaries.set(keyOf(after), after);
      this.#listeners.forEach(listener => listener(before, after));
    }
  }

  #remove(summary: ApplicationSummary, isDeleted?: boolean) {
    this.#removed.set(keyOf(summary), { summary, isDeleted });
    this.#summaries.delete(keyOf(summary));
    this.workloads.reads.delete(keyOf(summary));
    this.index.remove(summary);
    this.#listeners.forEach(listener => listener(summary, undefined));
  }
}

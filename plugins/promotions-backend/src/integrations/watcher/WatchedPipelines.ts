import {
  Pipeline,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import DataLoader from 'dataloader';
import { StageHealthChecks, Store } from '../../database/Store';
import { KeyedBatcher } from '../../lib/KeyedBatcher';
import { Watcher } from './Watcher';

const PAGE_SIZE = 500;
/** Documents are large. */
const DOCUMENT_BATCH_SIZE = 25;
const BATCH_WINDOW_MS = 100;

interface Watched {
  /** When the pipeline's document took effect. */
  inForce: string;
  /** The health checks that steps registered, as JSON. */
  checks: string;
}

/**
 * Syncs the watcher with the active documents and the health checks that steps
 * registered for the current freight, including changes made by other replicas.
 */
export class WatchedPipelines {
  readonly #watched = new Map<string, Watched>();
  readonly #syncs = new KeyedBatcher(() => this.#sync());
  #syncedRevision?: string;
  /** Batches the reads of pipelines that change at about the same time. */
  readonly #checks = new DataLoader<string, StageHealthChecks[]>(
    async ids => {
      const all = await this.#allChecks([...new Set(ids)]);
      return ids.map(id => all.get(id) ?? []);
    },
    {
      cache: false,
      batchScheduleFn: read => setTimeout(read, BATCH_WINDOW_MS),
    },
  );
  /** Pipelines that are loaded in one batch also claim and extend their probes in one. */
  readonly #documents = new DataLoader<string, Pipeline | undefined>(
    async ids => {
      const all = await this.store.readDeclared([...ids]);
      return ids.map(id => all.find(it => it.id === id)?.pipeline);
    },
    { cache: false },
  );

  constructor(
    private readonly store: Pick<
      Store,
      | 'getPipeline'
      | 'listHealthChecks'
      | 'listPipelines'
      | 'readDeclared'
      | 'readDocumentsRevision'
    >,
    private readonly watcher: Pick<Watcher, 'watch' | 'forget'>,
  ) {}

  sync(): Promise<void> {
    return this.#syncs.add('');
  }

  /**
   * Resolves when all stored documents are watched, so that a webhook reaches a
   * pipeline that this replica has not loaded yet.
   */
  async catchUp(): Promise<void> {
    if ((await this.store.readDocumentsRevision()) !== this.#syncedRevision) {
      await this.sync();
    }
  }

  async #sync(): Promise<void> {
    const revision = await this.store.readDocumentsRevision();
    const checks = await this.#allChecks();
    const seen = new Set<string>();
    let cursor: string | undefined;
    do {
      const page = await this.store.listPipelines({ limit: PAGE_SIZE, cursor });
      const active = page.items.filter(({ state }) => state !== 'Archived');
      active.forEach(({ id }) => seen.add(id));
      while (active.length > 0) {
        const batch = active.splice(0, DOCUMENT_BATCH_SIZE);
        await Promise.all(
          batch.map(it => this.#follow(it, checks.get(it.id) ?? [])),
        );
      }
      cursor = page.nextCursor;
    } while (cursor !== undefined);
    for (const id of this.#watched.keys()) {
      if (!seen.has(id)) {
        this.#watched.delete(id);
        this.watcher.forget(id);
      }
    }
    this.#syncedRevision = revision;
  }

  /**
   * Updates the watches of a pipeline. Pass `written` to avoid reading its
   * document.
   */
  async follow(summary: PipelineSummary, written?: Pipeline): Promise<void> {
    const checks = await this.#checksOf(summary.id);
    await this.#follow(summary, checks, written);
  }

  /**
   * Updates the watches after a change in a stage, if its health checks have
   * changed.
   */
  async refresh(pipelineId: string): Promise<void> {
    const checks = await this.#checksOf(pipelineId);
    if (this.#watched.get(pipelineId)?.checks === JSON.stringify(checks)) {
      return;
    }
    const summary = await this.store.getPipeline(pipelineId);
    if (summary && summary.state !== 'Archived') {
      await this.#follow(summary, checks);
    }
  }

  async #follow(
    { id, document: { inForceSince: inForce } }: PipelineSummary,
    healthChecks: StageHealthChecks[],
    written?: Pipeline,
  ): Promise<void> {
    const known = this.#watched.get(id);
    const checks = JSON.stringify(healthChecks);
    if (
      inForce === undefined ||
      (known?.inForce === inForce && known.checks === checks)
    ) {
      return;
    }
    const pipeline = written ?? (await this.#documents.load(id));
    if (!pipeline) {
      return;
    }
    this.watcher.watch(id, pipeline, healthChecks);
    this.#watched.set(id, { inForce, checks });
  }

  #checksOf(pipelineId: string): Promise<StageHealthChecks[]> {
    return this.#checks.load(pipelineId);
  }

  /** Keyed by pipeline ID. */
  async #allChecks(
    pipelineIds?: string[],
  ): Promise<Map<string, StageHealthChecks[]>> {
    const all = new Map<string, StageHealthChecks[]>();
    let cursor: string | undefined;
    do {
      const page = await this.store.listHealthChecks({
        pipelineIds,
        limit: PAGE_SIZE,
        cursor,
      });
      for (const checks of page.items) {
        const others = all.get(checks.pipelineId) ?? [];
        all.set(checks.pipelineId, [...others, checks]);
      }
      cursor = page.nextCursor;
    } while (cursor !== undefined);
    return all;
  }
}

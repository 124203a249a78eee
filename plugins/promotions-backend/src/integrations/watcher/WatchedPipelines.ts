import {
  Pipeline,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import DataLoader from 'dataloader';
import { StageHealthChecks, Store } from '../../database/Store';
import { Watcher } from './Watcher';

const PAGE = 500;
const TOGETHER_MS = 100;

/** What is watched of a pipeline. */
interface Watched {
  /** When its document came into force. */
  inForce: string;
  /** What steps asked for, as JSON. */
  checks: string;
}

/**
 * Has the watcher watch what the documents in force ask for, and what steps
 * have asked to be watched for what is current, also where another process has
 * read or run them.
 */
export class WatchedPipelines {
  readonly #watched = new Map<string, Watched>();
  /** Of pipelines in which something happens at about the same time, together. */
  readonly #checks = new DataLoader<string, StageHealthChecks[]>(
    async ids => {
      const all = await this.#allChecks([...new Set(ids)]);
      return ids.map(id => all.get(id) ?? []);
    },
    {
      cache: false,
      batchScheduleFn: read => setTimeout(read, TOGETHER_MS),
    },
  );

  constructor(
    private readonly store: Pick<
      Store,
      | 'getPipeline'
      | 'getPipelineDocument'
      | 'listHealthChecks'
      | 'listPipelines'
    >,
    private readonly watcher: Pick<Watcher, 'watch' | 'forget'>,
    /**
     * Called once with each pipeline whose document is older than the process,
     * as the rules of the configuration change only at a start. Whoever writes
     * a later document says when the engine looks, which in a wave is not now.
     */
    private readonly wake: (pipelineId: string) => void,
    private readonly startedAt = new Date(),
  ) {}

  async sync(): Promise<void> {
    const checks = await this.#allChecks();
    const seen = new Set<string>();
    let cursor: string | undefined;
    do {
      const page = await this.store.listPipelines({ limit: PAGE, cursor });
      for (const summary of page.items) {
        if (summary.state !== 'Archived') {
          seen.add(summary.id);
          await this.#follow(summary, checks.get(summary.id) ?? []);
        }
      }
      cursor = page.nextCursor;
    } while (cursor !== undefined);
    for (const id of this.#watched.keys()) {
      if (!seen.has(id)) {
        this.#watched.delete(id);
        this.watcher.forget(id);
      }
    }
  }

  /** Watches what the pipeline's document asks for; `written` saves reading it. */
  async follow(summary: PipelineSummary, written?: Pipeline): Promise<void> {
    const checks = await this.#checksOf(summary.id);
    await this.#follow(summary, checks, written);
  }

  /** Something has happened in a stage: steps may ask for something else now. */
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
    asked: StageHealthChecks[],
    written?: Pipeline,
  ): Promise<void> {
    const known = this.#watched.get(id);
    const checks = JSON.stringify(asked);
    if (
      inForce === undefined ||
      (known?.inForce === inForce && known.checks === checks)
    ) {
      return;
    }
    const pipeline =
      written ?? (await this.store.getPipelineDocument(id))?.pipeline;
    if (!pipeline) {
      return;
    }
    this.watcher.watch(id, pipeline, asked);
    this.#watched.set(id, { inForce, checks });
    if (!known && new Date(inForce) <= this.startedAt) {
      this.wake(id);
    }
  }

  #checksOf(pipelineId: string): Promise<StageHealthChecks[]> {
    return this.#checks.load(pipelineId);
  }

  /** By pipeline. */
  async #allChecks(
    pipelineIds?: string[],
  ): Promise<Map<string, StageHealthChecks[]>> {
    const all = new Map<string, StageHealthChecks[]>();
    let cursor: string | undefined;
    do {
      const page = await this.store.listHealthChecks({
        pipelineIds,
        limit: PAGE,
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

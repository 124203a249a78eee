import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { PipelineChanges } from '../../database/Store';
import { KeyedScheduler } from '../../lib/KeyedScheduler';
import { ReportOptions, ReportRound } from './ReportRound';
import { reportsOf } from './reportsOf';
import { ForgeReports } from '../../database/types/changes';

/** Number of stages that one replica reports concurrently. */
const CONCURRENCY = 4;
/** Interval for polling for retries and for work left by other replicas. */
const POLL_MS = 5_000;

/**
 * Keeps forge deployments in sync with stages. A change only marks its stage as
 * due, so a promotion never waits for a forge.
 */
export class DeploymentReporter {
  readonly #scheduler = new KeyedScheduler(CONCURRENCY);
  readonly #stopped = new AbortController();

  constructor(private readonly options: ReportOptions) {}

  reportsOf(
    after: PipelineSnapshot,
    changes: PipelineChanges,
  ): ForgeReports | undefined {
    return reportsOf(after, changes, this.options.outbounds);
  }

  start() {
    for (let worker = 0; worker < CONCURRENCY; worker++) {
      this.#scheduler.set(`worker/${worker}`, async () => ({
        nextInMs: (await this.reportNext()) ? 0 : POLL_MS,
      }));
    }
  }

  wake() {
    this.#scheduler.kick('worker/');
  }

  async stop() {
    this.#stopped.abort();
    await this.#scheduler.stop();
  }

  /**
   * Reports the next due stage and returns whether there was one. Never throws.
   */
  async reportNext(): Promise<boolean> {
    const { store, logger } = this.options;
    const { signal } = this.#stopped;
    try {
      const lease = await store.claim();
      if (lease) {
        const { snapshot, reports } = await store.read(lease);
        const end = snapshot
          ? await new ReportRound(
              { ...this.options, signal },
              lease,
              snapshot,
              reports,
            ).run()
          : { failed: false, pauseMs: 0, finished: [] };
        await store.release(lease, end);
      }
      return lease !== undefined;
    } catch (error) {
      logger.warn(
        'Failed to report deployments to a forge; will retry',
        error as Error,
      );
      return false;
    }
  }
}

import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Pipeline,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Pipelines saved per transaction. Kept small, because it can block other
 * writers.
 */
const BATCH_SIZE = 25;
/**
 * Pause between transactions. SQLite is synchronous, so without it, work that
 * needs many event loop turns, such as sending an event, would starve.
 */
const BATCH_PAUSE_MS = 10;

export interface SavedPipeline {
  summary: PipelineSummary;
  /** Absent if the document is invalid. */
  pipeline?: Pipeline;
}

/**
 * Saves the pipelines of many entities. Retries a failed batch one by one, so that
 * one failure does not block the rest. The next sync retries those that fail.
 */
export async function saveInBatches<T extends { entityRef: string }>(
  plans: T[],
  save: (batch: T[]) => Promise<SavedPipeline[]>,
  options: {
    saved(summary: PipelineSummary, pipeline?: Pipeline): Promise<void>;
    logger: LoggerService;
    signal?: AbortSignal;
  },
): Promise<void> {
  const { saved, logger, signal } = options;
  const callbacks: Promise<void>[] = [];
  const announce = ({ summary, pipeline }: SavedPipeline) =>
    saved(summary, pipeline).catch(error =>
      logger.warn(
        `Failed to read the subscriptions of ${summary.entityRef}`,
        error,
      ),
    );
  const saveBatch = async (batch: T[]) => {
    try {
      callbacks.push(...(await save(batch)).map(announce));
    } catch (error) {
      if (batch.length === 1) {
        const message = `Failed to save the pipeline of ${batch[0].entityRef}`;
        logger.error(message, error as Error);
        return;
      }
      for (const plan of batch) {
        await saveBatch([plan]);
      }
    }
  };
  for (let n = 0; n < plans.length && !signal?.aborted; n += BATCH_SIZE) {
    await saveBatch(plans.slice(n, n + BATCH_SIZE));
    await sleep(BATCH_PAUSE_MS);
  }
  await Promise.all(callbacks);
}

import { Core, EngineListener } from './core';
import { Documents } from './documents';
import { Watching } from './watching';
import { Workers } from './workers';

/** Everything that the backend consists of, except for its API. */
export type Parts = Core & Workers & Watching & Documents;

/**
 * Forwards the engine's writes to the parts that depend on the engine. Writes
 * from before they exist are not forwarded; the scan at startup finds them.
 */
export function createEngineListener(
  getParts: () => Parts | undefined,
): EngineListener {
  return {
    written: (pipelineId, { wakeAt, asks, questions, stagesToProbe }) => {
      const parts = getParts();
      if (!parts) {
        return;
      }
      const { now, queue, histories, outbox, watcher } = parts;
      // What is due now was put into the queue by the write itself.
      if (wakeAt !== null && Date.parse(wakeAt) > now().getTime()) {
        queue.schedule(wakeAt);
      }
      watcher.ask(pipelineId, asks);
      for (const stage of stagesToProbe) {
        void watcher.probeStage(pipelineId, stage);
      }
      histories.ask(pipelineId, questions);
      outbox.wake();
    },
    stageTouched: (pipelineId, stage) => {
      const parts = getParts();
      parts?.watched.refresh(pipelineId).catch(error => {
        // It is looked at again at the next round.
        parts.logger.warn(
          `What to watch of pipeline ${pipelineId} could not be read`,
          error,
        );
      });
      void parts?.watcher.probeStage(pipelineId, stage);
    },
    refreshDocument: async pipelineId => {
      await getParts()?.pipelines.refresh(pipelineId);
    },
  };
}

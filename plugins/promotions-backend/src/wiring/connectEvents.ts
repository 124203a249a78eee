import { Core } from './core';
import { Documents } from './documents';
import { Watching } from './watching';
import { Workers } from './workers';

/** Tells the other parts what the engine has written. */
export function connectEvents(parts: Core & Workers & Watching & Documents) {
  const { logger, now, queue, events, histories, outbox, watcher } = parts;
  const { watched, pipelines } = parts;
  events.connect({
    written: (pipelineId, { wakeAt, asks, questions, stagesToProbe }) => {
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
      watched.refresh(pipelineId).catch(error => {
        // It is looked at again at the next round.
        logger.warn(
          `What to watch of pipeline ${pipelineId} could not be read`,
          error,
        );
      });
      void watcher.probeStage(pipelineId, stage);
    },
    refreshDocument: pipelineId => pipelines.refresh(pipelineId),
  });
}

import { recordSourceChanges } from '../../integrations/comparison/recordSourceChanges';
import { Core, EngineListener } from './core';
import { Documents } from './documents';
import { Watching } from './watching';
import { Workers } from './workers';

/** All backend components except the API. */
export type Parts = Core & Workers & Watching & Documents;

/**
 * Forwards the engine's writes to the components that depend on it. Writes made
 * before those exist are picked up by the startup scan.
 */
export function createEngineListener(
  getParts: () => Parts | undefined,
): EngineListener {
  return {
    written: (pipelineId, planned) => {
      const { wakeAt, checks, lookups, stagesToProbe, refreshing } = planned;
      const parts = getParts();
      if (!parts) {
        return;
      }
      const { now, queue, reports, outbox, watcher } = parts;
      // Work that is already due was enqueued by the write itself.
      if (wakeAt !== null && Date.parse(wakeAt) > now().getTime()) {
        queue.schedule(wakeAt);
      }
      void refreshing?.then(() =>
        queue.wake({ kind: 'pipeline', id: pipelineId }),
      );
      watcher.runCheck(pipelineId, checks);
      for (const stage of stagesToProbe) {
        void watcher.probeStage(pipelineId, stage);
      }
      void reports.commits.request(pipelineId, lookups);
      for (const stage of planned.stagesToRead) {
        void parts.changeReader.read(pipelineId, stage);
      }
      void parts.missingArtifacts.poll(planned.snapshot);
      void watcher.discoverDeployed(planned.snapshot);
      void parts.desiredStates.findReleaseCommits(planned.snapshot);
      outbox.wake();
      void recordSourceChanges(parts, planned);
    },
    stageTouched: (pipelineId, stage) => {
      const parts = getParts();
      parts?.watched.refresh(pipelineId).catch(error => {
        // The next periodic sync retries.
        parts.logger.warn(
          `Failed to refresh the watches of pipeline ${pipelineId}`,
          error,
        );
      });
      void parts?.watcher.probeStage(pipelineId, stage);
    },
    observe: async (pipelineId, stage) => {
      const scopes = stage === undefined ? undefined : [{ stage }];
      await getParts()?.observer.observe(pipelineId, { scopes });
    },
    refreshDocument: async pipelineId => {
      await getParts()?.pipelines.refresh(pipelineId);
    },
    discover: async pipelineId => {
      await getParts()?.watched.catchUp();
      await getParts()?.watcher.pollOrigins(pipelineId);
    },
  };
}

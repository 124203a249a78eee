import { NewTimelineEntry } from '@promotions/backstage-plugin-promotions-common/internal';
import { hash } from 'node:crypto';
import { PipelineChanges } from '../types';

const ID_PREFIX = 'external-';

/**
 * Identifies a release without a promotion, in the change log and among
 * deployments. It omits the stage, whose name can change.
 */
export function externalReleaseId(
  pipelineId: string,
  freight: string,
  since: string,
): string {
  const key = JSON.stringify([pipelineId, freight, since]);
  return ID_PREFIX + hash('sha256', key, 'base64url').slice(0, 22);
}

export function isExternalReleaseId(id: string): boolean {
  return id.startsWith(ID_PREFIX);
}

/**
 * Lists the releases among the new timeline entries. The first version that is
 * seen in a stage does not count as a release.
 */
export function listExternalReleases({
  appended,
}: Pick<PipelineChanges, 'appended'>) {
  const timeline = (appended?.timeline ?? []) as NewTimelineEntry[];
  return timeline.flatMap(entry =>
    entry.kind === 'stage.released' && !entry.data.firstSighting
      ? { ...entry.data, stage: entry.stage!, freight: entry.freight! }
      : [],
  );
}

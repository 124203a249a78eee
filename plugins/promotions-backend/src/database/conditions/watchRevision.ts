import { PipelineChanges } from '../types';

/**
 * SQL for a number that grows whenever the input of a pipeline's probes
 * changes: its document, its entity, or the versions in its stages. Unlike the
 * pipeline's revision, it does not change when a condition is written.
 */
export const WATCH_REVISION = 'declared + versions_revision';

/** The stages whose current versions or target states change. */
export function stagesWithVersionChanges({
  stays = [],
  targets = [],
}: PipelineChanges): string[] {
  const stages = [...stays, ...targets].flatMap(
    ({ before, after }) => (after ?? before)?.stage ?? [],
  );
  return [...new Set(stages)];
}

/** Whether the changes invalidate the cached input of probes. */
export function changesVersions(changes: PipelineChanges): boolean {
  return (
    stagesWithVersionChanges(changes).length > 0 ||
    // Expressions can read the alias and metadata of existing freight.
    (changes.freight ?? []).some(({ before }) => before !== undefined)
  );
}

import {
  hasPassed,
  isInGracePeriod,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { PipelineChanges } from '../types';

/**
 * SQL for a number that grows whenever the input of a pipeline's probes
 * changes: its document, its entity, or the versions and releases of its stages. Unlike the
 * pipeline's revision, it does not change when a condition is written.
 */
export const WATCH_REVISION = 'declared + versions_revision';

export async function readWatchRevisions(
  tx: Knex,
  ids: string[],
): Promise<Array<{ id: string; watchRevision: number }>> {
  const rows = await tx('pipelines')
    .where(keyIn(tx, 'id', ids))
    .select('id', tx.raw(`${WATCH_REVISION} as revision`));
  return rows.map(row => ({ id: row.id, watchRevision: Number(row.revision) }));
}

/**
 * The stages whose current versions, target states or versions in git change,
 * or in which a release starts, lands, is deployed or ends.
 */
function stagesWithVersionChanges({
  stays = [],
  targets = [],
  desiredStates = [],
  promotions = [],
  runs = [],
}: PipelineChanges): string[] {
  const stages = [
    ...stays,
    ...targets,
    ...desiredStates,
    ...promotions.filter(
      ({ before, after }) =>
        (before?.phase === 'Running') !== (after?.phase === 'Running') ||
        (after?.phase === 'Running' && !before?.landing !== !after.landing),
    ),
    ...runs.filter(
      ({ before, after }) =>
        before?.state !== after?.state ||
        (before &&
          after &&
          hasPassed(before.deploy) !== hasPassed(after.deploy)),
    ),
  ].flatMap(({ before, after }) => (after ?? before)?.stage ?? []);
  return [...new Set(stages)];
}

/** Also lists a stage whose grace period starts, because a policy needs fresh results. */
export function listStagesToProbe(changes: PipelineChanges): string[] {
  const waiting = (changes.conditions ?? []).flatMap(({ before, after }) =>
    after && isInGracePeriod(after) && after.reason !== before?.reason
      ? after.stage
      : [],
  );
  return [...new Set([...stagesWithVersionChanges(changes), ...waiting])];
}

/** Whether the changes invalidate the cached input of probes. */
export function changesVersions(changes: PipelineChanges): boolean {
  return (
    stagesWithVersionChanges(changes).length > 0 ||
    // Expressions can read the alias and metadata of existing freight.
    (changes.freight ?? []).some(({ before }) => before !== undefined)
  );
}

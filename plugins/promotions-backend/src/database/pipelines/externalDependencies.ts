import { artifactVersion } from '@promotions/backstage-plugin-promotions-common';
import {
  DependencyState,
  hasPassed,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { toFreight } from '../freight/freight';
import { Millis, toIso } from '../sql/rows';

/**
 * Describes a release by another tool as a dependency gate sees a promotion.
 *
 * @param since - the start of the release's stay
 */
export async function readExternalRelease(
  tx: Knex,
  { pipelineId, stage }: Pick<DependencyState, 'pipelineId' | 'stage'>,
  since: Millis,
): Promise<Pick<DependencyState, 'running' | 'last'>> {
  const row = await tx('stays as s')
    .join('freight as f', {
      'f.pipeline_id': 's.pipeline_id',
      'f.id': 's.freight_id',
    })
    .join('stage_runs as r', {
      'r.pipeline_id': 's.pipeline_id',
      'r.stage': 's.stage',
      'r.freight_id': 's.freight_id',
      'r.started_at': 's.since',
    })
    .where({ 's.pipeline_id': pipelineId, 's.stage': stage, 's.since': since })
    .whereRaw('s.is_current')
    .first('f.*', 'r.deploy');
  // No row means that the release was replaced by a version that the origin has
  // not discovered yet, which counts as a running release.
  if (!row || !(hasPassed(row.deploy) || row.deploy === 'Failed')) {
    return { running: true };
  }
  const { alias, artifacts } = toFreight(row);
  return {
    running: false,
    last: {
      promotionId: '',
      phase: hasPassed(row.deploy) ? 'Succeeded' : 'Failed',
      finishedAt: toIso(since),
      alias,
      versions: artifacts.map(artifactVersion),
    },
  };
}

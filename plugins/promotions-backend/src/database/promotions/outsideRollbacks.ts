import { describeRollbackByHand } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { PipelineChanges } from '../types';
import { carries } from './promotions';

/**
 * Records a manual rollback on the latest successful promotion of the version.
 * That record is cleared only if the version returns without a new promotion.
 */
export async function saveOutsideRollbacks(
  tx: Knex,
  pipelineId: string,
  { rollbackMarks = [] }: PipelineChanges,
): Promise<void> {
  for (const { before, after } of rollbackMarks) {
    const mark = (after ?? before)!;
    const message = describeRollbackByHand(mark);
    if (message) {
      const inStage = { pipeline_id: pipelineId, stage: mark.stage };
      const latest = tx('promotions as p')
        .where({ ...inStage, phase: 'Succeeded' })
        .whereNotNull('finished_at')
        .whereRaw(carries(tx, 'p', '?'), [mark.freight])
        .orderByRaw('finished_at desc, id desc')
        .limit(1);
      if (after) {
        // Only if the version is current in the stage. Otherwise the user has undone a
        // failed promotion, which says nothing about an earlier release of the same version.
        const stay = { ...inStage, freight_id: mark.freight };
        latest.whereExists(tx('stays').where(stay).whereRaw('is_current'));
      }
      await tx('promotions')
        .whereIn('id', latest.select('p.id'))
        .update({ outside_rollback: after ? message : null });
    }
  }
}

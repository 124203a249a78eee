import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { IN_FLIGHT } from '../tables/promotions';
import { PipelineChanges, WakeRef, WorkRef } from '../types';

/** Marks rollbacks as urgent, and the promotions that a rollback waits for. */
export async function withUrgency<Ref extends WakeRef>(
  tx: Knex,
  due: Ref[],
): Promise<Ref[]> {
  const ids = due.filter(it => it.kind === 'promotion').map(({ id }) => id);
  if (ids.length === 0) {
    return due;
  }
  const urgent: string[] = await tx('promotions as p')
    .where(keyIn(tx, 'id', ids))
    .whereExists(
      tx('promotions as r')
        .whereRaw('r.pipeline_id = p.pipeline_id and r.stage = p.stage')
        .whereRaw(IN_FLIGHT)
        .whereRaw('coalesce(r.rollback_of, r.rollback_details) is not null'),
    )
    .pluck('id');
  return due.map(ref =>
    urgent.includes(ref.id) ? { ...ref, isUrgent: true } : ref,
  );
}

/** Returns the promotions that new rollbacks wait for, which may be queued. */
export async function workBeforeRollbacks(
  tx: Knex,
  pipelineId: string,
  { promotions = [] }: PipelineChanges,
): Promise<WorkRef[]> {
  const stages = promotions.flatMap(({ before, after }) =>
    !before && after?.phase === 'Pending' && isRollbackPromotion(after)
      ? after.stage
      : [],
  );
  if (stages.length === 0) {
    return [];
  }
  const ids: string[] = await tx('promotions')
    .where({ pipeline_id: pipelineId, phase: 'Running' })
    .whereIn('stage', stages)
    .pluck('id');
  return ids.map(id => ({ kind: 'promotion', id }));
}

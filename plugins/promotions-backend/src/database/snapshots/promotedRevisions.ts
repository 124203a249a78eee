import {
  ConditionWatch,
  OutsideRevision,
} from '@promotions/backstage-plugin-promotions-common';
import { PromotedRevision } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { isDeepStrictEqual } from 'node:util';
import { recordWork } from '../changeLog/work';
import { INLINE_LIMIT } from '../sql/dialect';
import { compact, fromJson, optional, toJson } from '../sql/rows';
import { selectCurrent } from '../stageRuns/stays';
import { selectInFlight } from './snapshotPromotions';

/**
 * Number of recent promotions whose external revisions are read, in addition to
 * those that are in flight or brought current freight.
 */
const RECENT_PROMOTIONS = 100;

interface PromotedRow {
  id: string;
  stage: string;
  freight: string;
  target: string | null;
  left_outside: string;
}

/**
 * Returns the external revisions that the pipeline's recent promotions
 * produced, newest first.
 */
export async function readPromotedRevisions(
  tx: Knex,
  pipelineId: string,
): Promise<PromotedRevision[]> {
  const newest = tx('promotions')
    .where({ pipeline_id: pipelineId })
    .orderBy('id', 'desc')
    .limit(RECENT_PROMOTIONS, INLINE_LIMIT)
    .select('id')
    .as('newest');
  const rows: PromotedRow[] = await tx('promotions as p')
    .join('promotion_steps as s', 's.promotion_id', 'p.id')
    .whereRaw('s.left_outside is not null')
    .whereIn(
      'p.id',
      tx
        .from(newest)
        .select('id')
        .unionAll([
          selectCurrent(tx, pipelineId).rows.select('promotion_id'),
          selectInFlight(tx, pipelineId).rows.select('id'),
        ]),
    )
    // Start order can differ from request order.
    .orderBy([
      { column: 'p.started_at', order: 'desc' },
      { column: 'p.id', order: 'desc' },
      { column: 's.position', order: 'desc' },
    ])
    .select('p.id', 'p.stage', 'p.freight', 's.target', 's.left_outside');
  return rows.flatMap(row => {
    const members = fromJson<string[]>(row.freight);
    return fromJson<OutsideRevision[]>(row.left_outside).flatMap(published =>
      members.map(freight =>
        compact({
          ...published,
          promotionId: row.id,
          stage: row.stage,
          target: optional(row.target),
          freight,
        }),
      ),
    );
  });
}

/**
 * Stores the external revisions that a watch discovered after a promotion, on
 * the step that registered the watch.
 */
export async function saveOutsideRevisions(
  tx: Knex,
  {
    pipelineId,
    stage,
    watch,
    published,
  }: {
    pipelineId: string;
    stage: string;
    watch: ConditionWatch;
    published: OutsideRevision[];
  },
  now: Date,
): Promise<void> {
  const steps = await tx('promotions as p')
    .join('promotion_steps as s', 's.promotion_id', 'p.id')
    .where({ 'p.pipeline_id': pipelineId, 'p.stage': stage })
    .whereNotNull('s.health_checks')
    .orderBy('p.id', 'desc')
    .limit(RECENT_PROMOTIONS)
    .select<Array<{ promotion_id: string; position: number; checks: string }>>(
      's.promotion_id',
      's.position',
      's.health_checks as checks',
    );
  const watchingStep = steps.find(({ checks }) =>
    fromJson<ConditionWatch[]>(checks).some(each =>
      isDeepStrictEqual(each, watch),
    ),
  );
  if (watchingStep) {
    const { promotion_id, position } = watchingStep;
    await tx('promotion_steps')
      .where({ promotion_id, position })
      .update({ left_outside: toJson(published) });
    await recordWork(
      tx,
      pipelineId,
      { kind: 'promotion', id: promotion_id },
      now,
    );
  }
}

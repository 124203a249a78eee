import {
  Page,
  Promotion,
  PromotionPhase,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { PromotionPlan } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { hasPromotionEnded } from '../../planner/pass/state/work';
import { stepRecords } from '../../planner/pass/stepRecords';
import { isPostgres, keyIn } from '../sql/dialect';
import { NEWEST_ID_FIRST, readPage } from '../sql/paging';
import { fromJson, Millis, NO_LEASE, toJson, toMillis } from '../sql/rows';
import { createSteps, selectSteps, toSteps } from '../steps/steps';
import { PipelineChanges } from '../types';
import { isEnding, promotions } from '../tables/promotions';
import { Row } from '../tables/Table';
import { Selection, readBatch } from '../sql/batchedReads';
import { queueInsert } from '../sql/batchedInserts';

/** A key for a set of freight that does not depend on order. */
function freightKey(freight: string[]): string {
  return [...new Set(freight)].sort().join(',');
}

/** SQL condition: the promotion carries more than one freight. */
export const IS_SET = "freight_key like '%,%'";

/**
 * SQL condition: the promotion with this table alias carries the freight in the
 * column.
 */
export function carries(tx: Knex, promotion: string, column: string): string {
  return isPostgres(tx)
    ? `${column} = any(string_to_array(${promotion}.freight_key, ','))`
    : `${column} in (select value from json_each(${promotion}.freight))`;
}

/**
 * Writes finishing promotions first, so that a stage never has two running. An
 * abort request makes the promotion due immediately.
 */
export async function savePromotions(
  tx: Knex,
  pipelineId: string,
  { promotions: changed = [], appended, replanned = [] }: PipelineChanges,
): Promise<void> {
  const created = appended?.promotions ?? [];
  const createdById = new Map(created.map(item => [item.promotion.id, item]));
  for (const { before, after } of [
    ...changed.filter(isEnding),
    ...changed.filter(change => !isEnding(change)),
  ]) {
    const fresh = after && createdById.get(after.id);
    if (after && before) {
      const columns = promotions.changedColumns(before, after);
      await tx(promotions.name)
        .where({ id: after.id, pipeline_id: pipelineId })
        .update({
          ...columns,
          ...(columns.abort_requested_by && { wake_at: null }),
          ...(hasPromotionEnded(after) && NO_LEASE),
        });
    } else if (fresh) {
      const actual = replanned.find(({ id }) => id === after.id)?.actual;
      await queueInsert(
        tx,
        tx(promotions.name).insert({
          ...promotions.toRow(after),
          freight_key: freightKey(after.freight),
          plan: toJson({ ...fresh.plan, actual }),
          idempotency_key: fresh.idempotencyKey ?? null,
          fence: 0,
        }),
      );
      const work = { kind: 'promotion' as const, id: after.id };
      await createSteps(tx, work, fresh.steps);
    }
  }
  const waited = replanned.filter(({ id }) => !createdById.has(id));
  await replacePlans(tx, waited);
}

/** Updates the plans of promotions that have run no step. */
async function replacePlans(
  tx: Knex,
  replanned: NonNullable<PipelineChanges['replanned']>,
): Promise<void> {
  for (const { id, work, restarts, ...versions } of replanned) {
    const ref = { kind: 'promotion' as const, id };
    const row = await tx(promotions.name).where({ id }).first('plan');
    const stored = fromJson<PromotionPlan>(row.plan);
    const plan = toJson({
      ...stored,
      ...versions,
      ...(work && { stage: work.stage }),
    });
    if (plan !== row.plan) {
      await tx(promotions.name).where({ id }).update({ plan });
    }
    if (work || restarts) {
      const steps = work?.steps ?? stepRecords(stored.stage.promotion.steps);
      await selectSteps(tx, ref).rows.delete();
      await createSteps(tx, ref, steps);
    }
  }
}

function selectPromotion(tx: Knex, id: string): Selection<Row> {
  return {
    columns: [...promotions.columns, 'plan'],
    rows: tx(promotions.name).where({ id }),
  };
}

/** Reads a promotion with its plan and steps, in one query. */
export async function getPromotion(
  tx: Knex,
  id: string,
): Promise<
  { promotion: Promotion; plan: PromotionPlan; steps: StepRecord[] } | undefined
> {
  const { found, steps } = await readBatch(tx, {
    found: selectPromotion(tx, id),
    steps: selectSteps(tx, { kind: 'promotion', id }),
  });
  const [row] = found;
  return (
    row && {
      promotion: promotions.fromRow(row),
      plan: fromJson<PromotionPlan>(String(row.plan)),
      steps: toSteps(steps),
    }
  );
}

export async function findByIdempotencyKey(
  tx: Knex,
  pipelineId: string,
  key: string,
): Promise<Promotion | undefined> {
  const row = await tx(promotions.name)
    .where({ pipeline_id: pipelineId, idempotency_key: key })
    .first(promotions.columns);
  return row && promotions.fromRow(row);
}

/** Returns the promotion that retries this one, if any. */
export async function findRetry(
  tx: Knex,
  id: string,
): Promise<Promotion | undefined> {
  const row = await tx(promotions.name)
    .where({ retry_of: id })
    .first(promotions.columns);
  return row && promotions.fromRow(row);
}

/** Whether another promotion of the stage started after this one ended. */
export async function hasLaterPromotion(
  tx: Knex,
  { id, pipelineId, stage, createdAt, finishedAt = createdAt }: Promotion,
): Promise<boolean> {
  const row = await tx(promotions.name)
    .where({ pipeline_id: pipelineId, stage })
    .whereNot({ id })
    .where('started_at', '>=', toMillis(finishedAt))
    .first('id');
  return row !== undefined;
}

/** Returns the ID of the last promotion that released any of the freight. */
export async function findLastRelease(
  tx: Knex,
  { pipelineId, stage, freight }: Promotion,
): Promise<string | undefined> {
  const row = await tx(promotions.name)
    .where({ pipeline_id: pipelineId, stage })
    .whereRaw("finished_at is not null and phase = 'Succeeded'")
    .where(either =>
      freight.forEach(id =>
        either.orWhereRaw(carries(tx, promotions.name, '?'), [id]),
      ),
    )
    .orderByRaw('finished_at desc, id desc')
    .first('id');
  return row?.id;
}

/** Lists promotions, newest first. */
export async function listPromotions(
  tx: Knex,
  query: {
    pipelineId: string;
    stage?: string;
    stages?: string[];
    phase?: PromotionPhase;
    /** ID of freight that they include. */
    freight?: string;
    limit: number;
    cursor?: string;
  },
): Promise<Page<Promotion>> {
  const select = tx(promotions.name)
    .where({ pipeline_id: query.pipelineId })
    .select(promotions.columns);
  if (query.stage !== undefined) {
    select.where({ stage: query.stage });
  }
  if (query.stages !== undefined) {
    select.where(keyIn(tx, 'stage', query.stages));
  }
  if (query.phase !== undefined) {
    select.where({ phase: query.phase });
  }
  if (query.freight !== undefined) {
    // The column is a JSON array of hexadecimal IDs.
    select.whereLike('freight', `%"${query.freight}"%`);
  }
  return readPage(select, NEWEST_ID_FIRST, query, (row: Row) =>
    promotions.fromRow(row),
  );
}

/** Counts unfinished promotions by phase. */
export async function countOpenPromotions(
  tx: Knex,
): Promise<Record<'Pending' | 'Running', number>> {
  const rows: Array<{ phase: 'Pending' | 'Running'; count: Millis }> = await tx(
    'promotions',
  )
    // A literal, so that the planner can use the partial index.
    .whereRaw("phase in ('Pending', 'Running')")
    .groupBy('phase')
    .select('phase', tx.raw('count(*) as count'));
  const counts = { Pending: 0, Running: 0 };
  rows.forEach(({ phase, count }) => {
    counts[phase] = Number(count);
  });
  return counts;
}

/**
 * Records that a step of the promotion changed a place that its environment owns.
 */
export async function markWroteToEnvironment(tx: Knex, id: string) {
  await tx(promotions.name)
    .where({ id })
    .update({ wrote_to_environment: true });
}

import {
  Promotion,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { releaseRun } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { asJson, isPostgres, keyIn } from '../sql/dialect';
import { carries } from './promotions';
import { Selection, readBatch } from '../sql/batchedReads';
import { runs } from '../tables/runs';
import { Row } from '../tables/Table';

/** The stage run and rollback that followed a promotion's successful steps. */
export interface PromotionOutcome {
  run?: StageRun;
  /** The rollback from this freight, by a promotion or by hand. */
  rollback?: Pick<Promotion, 'reason'> & { by?: string };
}

/**
 * Returns the outcomes of promotions in one pipeline, by promotion ID, in one
 * query.
 */
export async function readPromotionOutcomes(
  tx: Knex,
  pipelineId: string,
  promotions: readonly Promotion[],
): Promise<Map<string, PromotionOutcome>> {
  const outcomes = new Map<string, PromotionOutcome>();
  const released = promotions.filter(({ phase }) => phase === 'Succeeded');
  if (released.length === 0) {
    return outcomes;
  }
  const stages = [...new Set(released.map(({ stage }) => stage))];
  const freight = [...new Set(released.flatMap(item => item.freight))];
  const ids = released.map(({ id }) => id);
  const byHand: Selection<{ id: string; outside_rollback: string }> = {
    columns: ['id', 'outside_rollback'],
    rows: tx('promotions')
      .where(keyIn(tx, 'id', ids))
      .whereNotNull('outside_rollback'),
  };
  const found = await readBatch(tx, {
    runs: selectRuns(tx, pipelineId, { stages, freight }),
    rollbacks: selectRollbacks(tx, pipelineId, released),
    byHand,
  });
  const candidates = found.runs.map(row => runs.fromRow(row));
  for (const promotion of released) {
    const run = releaseRun(promotion, candidates);
    if (run) {
      outcomes.set(promotion.id, { run });
    }
  }
  for (const { released_id: id, ...back } of found.rollbacks) {
    const rollback =
      back.trigger === 'policy'
        ? { reason: back.reason ?? undefined }
        : { by: back.requested_by };
    outcomes.set(id, { ...outcomes.get(id), rollback });
  }
  for (const { id, outside_rollback: reason } of found.byHand) {
    outcomes.set(id, { ...outcomes.get(id), rollback: { reason } });
  }
  return outcomes;
}

/** Returns the origins whose deployment by a promotion counted as a rollback. */
export async function readRolledBackOrigins(
  tx: Knex,
  { id, pipelineId, stage }: Promotion,
): Promise<string[]> {
  return tx('deployments')
    .where({ pipeline_id: pipelineId, stage, kind: 'rollback' })
    .where(either =>
      either.where({ promotion_id: id }).orWhere({ part_of: id }),
    )
    .pluck('origin');
}

function selectRuns(
  tx: Knex,
  pipelineId: string,
  of: { stages: string[]; freight: string[] },
): Selection<Row> {
  const { columns, rows } = runs.of(tx, pipelineId);
  return {
    columns,
    rows: rows
      .where(keyIn(tx, 'stage', of.stages))
      .where(keyIn(tx, 'freight_id', of.freight)),
  };
}

interface RollbackRow {
  released_id: string;
  reason: string | null;
  trigger: Promotion['trigger'];
  requested_by: string;
}

/**
 * For each promotion, selects the next one that replaced its freight in the
 * stage, if that was a rollback: either recorded as one, or a return that was
 * not recorded as one, as in a stage that follows its upstream.
 */
function selectRollbacks(
  tx: Knex,
  pipelineId: string,
  released: Promotion[],
): Selection<RollbackRow> {
  const ids = released.map(({ id }) => id);
  const freightOf = (promotion: string, as: string) =>
    `join freight as ${as} on ${as}.pipeline_id = ${promotion}.pipeline_id and ${carries(
      tx,
      promotion,
      `${as}.id`,
    )}`;
  const next = tx('promotions as later')
    .joinRaw(freightOf('later', 'brought'))
    .whereRaw('later.pipeline_id = released.pipeline_id')
    .whereRaw('later.stage = released.stage')
    // Must match the predicate of the partial index.
    .whereRaw('later.finished_at is not null')
    .whereRaw(
      '(later.finished_at, later.id) > (released.finished_at, released.id)',
    )
    .whereRaw("later.phase = 'Succeeded' and brought.origin = gone.origin")
    .orderBy(['later.finished_at', 'later.id'])
    .limit(1)
    .select('later.id');
  const replaced = tx('promotions as released')
    .joinRaw(freightOf('released', 'gone'))
    .where('released.pipeline_id', pipelineId)
    .where(keyIn(tx, 'released.id', ids))
    .select(
      'released.id as released_id',
      'gone.id',
      'gone.sort_key',
      'gone.origin',
      'released.rollback_details',
      next.as('next_id'),
    )
    // Without a limit, PostgreSQL may rerun the subquery for every joined row.
    .limit(released.flatMap(({ freight }) => freight).length);
  const rollsBack = (promotion: string, freight: string) => {
    const each = isPostgres(tx) ? 'json_array_elements_text' : 'json_each';
    const details = asJson(tx, `${promotion}.rollback_details`);
    return tx
      .fromRaw(`${each}(${details} -> 'from') as item`)
      .whereRaw(`item.value = ${freight}.id`);
  };
  const staysOfReturned = () =>
    tx('stays')
      .whereRaw('stays.pipeline_id = back.pipeline_id')
      .whereRaw('stays.freight_id = come.id and stays.stage = back.stage');
  const ranBefore = staysOfReturned().whereRaw(
    'stays.left_at <= back.finished_at',
  );
  // The freight also ran before if the stage has verified it, and the stay of
  // that verification has been archived.
  const ranLongAgo = tx('verifications as v')
    .whereRaw('v.pipeline_id = back.pipeline_id')
    .whereRaw('v.freight_id = come.id and v.stage = back.stage')
    .whereNotExists(staysOfReturned().whereRaw('stays.since <= v.verified_at'));
  return {
    columns: ['released_id', 'reason', 'trigger', 'requested_by'],
    rows: tx.from(
      tx
        .from(replaced.as('gone'))
        .join('promotions as back', 'back.id', 'gone.next_id')
        .joinRaw(freightOf('back', 'come'))
        .whereRaw('come.origin = gone.origin')
        .where(either =>
          either
            .whereRaw('back.rollback_of = gone.id')
            .orWhereExists(rollsBack('back', 'gone'))
            .orWhere(unrecorded =>
              unrecorded
                .whereRaw('(come.sort_key, come.id) < (gone.sort_key, gone.id)')
                // Going to older freight is not a rollback if it undoes a
                // rollback from that freight.
                .whereNotExists(rollsBack('gone', 'come'))
                .where(ran =>
                  ran.whereExists(ranBefore).orWhereExists(ranLongAgo),
                ),
            ),
        )
        .select(
          'gone.released_id',
          'back.reason',
          'back.trigger',
          'back.requested_by',
        )
        .as('rollbacks'),
    ),
  };
}

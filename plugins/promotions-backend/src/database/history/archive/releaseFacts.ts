import { Knex } from 'knex';
import { carries } from '../../promotions/promotions';
import { newId } from '../../sql/ids';
import { Millis, toJson, toMillis } from '../../sql/rows';
import { approvals, IS_STEP_APPROVAL } from '../../tables/approvals';
import { stays } from '../../tables/stays';
import { Row } from '../../tables/Table';
import {
  ArchiveOptions,
  insertArchiveRows,
  lockRows,
  moveRows,
} from './records';

/**
 * Archives the ended stays of verified freight. Decisions no longer need them, because the
 * verification, which is never archived, records the longest soak and the end of the last
 * stay. The stays of unverified freight are kept, because they count if it is verified later.
 */
export async function moveStays(
  tx: Knex,
  selection: ArchiveOptions,
): Promise<number> {
  const old = ofArchivedReleases(tx, stays.name, 'left_at', selection)
    .whereExists(
      inSameStage(tx, 'verifications').whereRaw(
        'o.freight_id = t.freight_id and o.left_at >= t.left_at',
      ),
    )
    // Steps and retries read the freight that was current when the work began.
    .whereNotExists(
      inSameStage(tx, 'promotions').whereRaw(
        'o.started_at >= t.since and o.started_at < t.left_at',
      ),
    )
    .whereNotExists(
      inSameStage(tx, 'stage_runs').whereRaw(
        "o.state = 'Progressing' and o.started_at < t.left_at",
      ),
    )
    .select<Array<Row & { id: string; stage: string; at: Millis }>>(
      't.*',
      't.left_at as at',
    );
  return moveRows(tx, stays.name, selection.pipelineId, {
    kind: 'stay',
    rows: await lockRows(tx, old, 't'),
    record: row => ({ ...stays.fromRow(row), current: undefined }),
  });
}

/**
 * Archives the approvals of steps, which count only while the step waits.
 * Approvals of gates are kept: even a stale one counts again if the document
 * changes back, and a rollback can need it.
 */
export async function moveStepApprovals(
  tx: Knex,
  selection: ArchiveOptions,
): Promise<number> {
  const { pipelineId } = selection;
  const old = ofArchivedReleases(tx, approvals.name, 'decided_at', selection)
    .whereRaw(IS_STEP_APPROVAL)
    .select<Row[]>('t.*');
  const items = approvals.fromRows(await lockRows(tx, old, 't'));
  await insertArchiveRows(
    tx,
    items.map(approval => ({
      id: newId(new Date(approval.at)),
      pipeline_id: pipelineId,
      kind: 'approval',
      stage: approval.stage,
      at: toMillis(approval.at),
      record: toJson(approval),
    })),
  );
  for (const approval of items) {
    await tx(approvals.name)
      .where({ ...approvals.keyOf(approval), pipeline_id: pipelineId })
      .delete();
  }
  return items.length;
}

/** Selects old rows whose freight has no promotion or run left in the stage. */
function ofArchivedReleases(
  tx: Knex,
  table: string,
  timeColumn: string,
  { pipelineId, before, limit }: ArchiveOptions,
): Knex.QueryBuilder {
  return tx(`${table} as t`)
    .where('t.pipeline_id', pipelineId)
    .where(`t.${timeColumn}`, '<', before)
    .whereNotExists(
      inSameStage(tx, 'stage_runs').whereRaw('o.freight_id = t.freight_id'),
    )
    .whereNotExists(
      inSameStage(tx, 'promotions').whereRaw(carries(tx, 'o', 't.freight_id')),
    )
    .orderBy(`t.${timeColumn}`)
    .limit(limit);
}

function inSameStage(tx: Knex, table: string): Knex.QueryBuilder {
  return tx(`${table} as o`)
    .whereRaw('o.pipeline_id = t.pipeline_id and o.stage = t.stage')
    .select(tx.raw('1'));
}

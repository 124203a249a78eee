import { Knex } from 'knex';
import { storeReleases } from '../../changeLog/releases';
import { keyIn } from '../../sql/dialect';
import { carries, getPromotion, IS_SET } from '../../promotions/promotions';
import {
  copyChangesToRetries,
  readPromotionChanges,
} from '../../promotions/promotionChanges';
import { toJson } from '../../sql/rows';
import { allLines, deleteLines } from '../../steps/stepLogs';
import { ArchiveOptions, insertArchiveRows, lockRows } from './records';

const FINISHED = "phase not in ('Pending', 'Running')";

/**
 * Archives finished promotions with their steps, logs and changes. Keeps those
 * that decisions need:
 *
 * - the latest of a stage and freight, if it did not succeed (to prevent a
 *   retry) or was a rollback (to prevent a return to the rolled-back freight);
 * - the latest rollback of a stage;
 * - the last finished promotion of a stage, which other pipelines read;
 * - any that a run, a current stay or an open train references.
 *
 * Within a stage and freight, the oldest goes first. Otherwise an older
 * promotion would appear to be the latest.
 */
export async function movePromotions(
  tx: Knex,
  selection: ArchiveOptions,
): Promise<number> {
  const { pipelineId, before, keep, limit } = selection;
  const other = (alias: string) =>
    tx(`promotions as ${alias}`)
      .whereRaw('??.pipeline_id = p.pipeline_id and ??.stage = p.stage', [
        alias,
        alias,
      ])
      .whereRaw(`${alias}.${FINISHED}`)
      .select(tx.raw('1'));
  const currentStay = tx('stays as s')
    .whereRaw(
      's.pipeline_id = p.pipeline_id and s.stage = p.stage and s.promotion_id = p.id',
    )
    .whereRaw('(s.is_current or s.left_at is null)')
    .select(tx.raw('1'));
  const old = tx('promotions as p')
    .where('p.pipeline_id', pipelineId)
    .whereRaw(`p.${FINISHED}`)
    .where('p.finished_at', '<', before)
    .where(either =>
      either
        .whereRaw("(p.phase = 'Succeeded' and p.rollback_of is null)")
        .orWhereExists(
          other('same')
            .whereRaw('same.freight_key = p.freight_key')
            .whereRaw('same.id > p.id'),
        ),
    )
    .whereNotExists(
      other('older')
        .whereRaw('older.freight_key = p.freight_key')
        .whereRaw('older.id < p.id'),
    )
    .where(either =>
      either
        .whereNull('p.rollback_of')
        .orWhereExists(
          other('back')
            .whereRaw('back.id > p.id')
            .whereNotNull('back.rollback_of'),
        ),
    )
    .whereExists(
      other('last')
        .whereRaw("(last.phase <> 'Aborted' or last.started_at is not null)")
        .whereRaw('(last.finished_at, last.id) > (p.finished_at, p.id)'),
    )
    .whereNotExists(
      tx('trains as t').whereRaw('t.id = p.train_id').where('t.is_open', true),
    )
    // Requires at least `keep` newer promotions.
    .whereExists(
      other('newer')
        .whereRaw('newer.id > p.id')
        .orderBy('newer.id')
        .offset(keep - 1)
        .limit(1),
    )
    .whereNotExists(
      tx('stage_runs as r')
        .whereRaw(
          'r.pipeline_id = p.pipeline_id and r.stage = p.stage and r.promotion_id = p.id',
        )
        .select(tx.raw('1')),
    )
    .whereNotExists(currentStay)
    .orderBy('p.id')
    .limit(limit)
    .select<Array<{ id: string; stage: string; finished_at: number }>>(
      'p.id',
      'p.stage',
      'p.finished_at',
    );
  const anySet = await tx('promotions')
    .where({ pipeline_id: pipelineId })
    .whereRaw(IS_SET)
    .first('id');
  if (anySet) {
    // Keep the promotion if a member failed earlier in another set. Otherwise
    // that failure would appear to be the latest.
    old.whereNotExists(
      other('failed')
        .joinRaw(
          `join freight as f on f.pipeline_id = failed.pipeline_id and ${carries(
            tx,
            'failed',
            'f.id',
          )}`,
        )
        .whereRaw("failed.phase <> 'Succeeded' and failed.id < p.id")
        .whereRaw(carries(tx, 'p', 'f.id')),
    );
  }
  const rows = await lockRows(tx, old, 'p');
  const ids = rows.map(({ id }) => id);
  if (ids.length === 0) {
    return 0;
  }
  // Whether a retained release was rolled back depends on its successor.
  const successors = other('next')
    .where(keyIn(tx, 'next.id', ids))
    .whereRaw('next.finished_at > p.finished_at');
  const earlier: string[] = await tx('promotions as p')
    .where({ pipeline_id: pipelineId, phase: 'Succeeded' })
    .whereExists(successors)
    .whereNotExists(currentStay)
    .pluck('p.id');
  await storeReleases(tx, [...ids, ...earlier]);
  for (const row of rows) {
    const { promotion, steps } = (await getPromotion(tx, row.id)) ?? {};
    const log = await allLines(tx, row.id);
    const changes = await readPromotionChanges(tx, row.id);
    const hasChanges = changes.source.length + changes.committed.length > 0;
    if (hasChanges && promotion?.phase !== 'Succeeded') {
      await copyChangesToRetries(tx, pipelineId, row.id);
    }
    // One insert per record, because logs can make it large.
    await insertArchiveRows(tx, [
      {
        id: row.id,
        pipeline_id: pipelineId,
        kind: 'promotion',
        stage: row.stage,
        at: row.finished_at,
        record: toJson({
          promotion,
          steps,
          log,
          ...(hasChanges && { changes }),
        }),
      },
    ]);
  }
  await deleteLines(tx, ids);
  await tx('promotions')
    .where(keyIn(tx, 'id', ids))
    .delete();
  return rows.length;
}

import { Knex } from 'knex';
import { storeReleases } from '../../changeLog/releases';
import { keyIn } from '../../sql/dialect';
import { getRun } from '../../stageRuns/runs';
import { toJson } from '../../sql/rows';
import { readSteps } from '../../steps/steps';
import { allLines, deleteLines } from '../../steps/stepLogs';
import { ArchiveOptions, insertArchiveRows, lockRows } from './records';

interface RunRow {
  id: string;
  stage: string;
  finished_at: number;
  promotion_id: string | null;
}

const OF_STAGE_AND_FREIGHT =
  'o.pipeline_id = r.pipeline_id and o.stage = r.stage and o.freight_id = r.freight_id';

/** Matches runs in which any phase failed, whatever their final state. */
const FAILED = `('Failed' in (r.state, r.deploy, r.verification, r.promotion_tasks))`;

/**
 * Archives finished runs with their tasks, steps and logs. Keeps the runs of
 * current freight, the newest runs of a stage, and a failed run that is the
 * latest of its stage and freight.
 *
 * Within a stage and freight, the oldest is archived first. Otherwise an older
 * failed run would appear to be the latest.
 */
export async function moveRuns(
  tx: Knex,
  selection: ArchiveOptions,
): Promise<number> {
  const { pipelineId, before, keep, limit } = selection;
  const old = tx('stage_runs as r')
    .where('r.pipeline_id', pipelineId)
    .whereRaw("r.state <> 'Progressing'")
    .where('r.finished_at', '<', before)
    .where(either =>
      either
        .whereRaw(`not ${FAILED}`)
        .orWhereExists(
          tx('stage_runs as o')
            .whereRaw(OF_STAGE_AND_FREIGHT)
            .whereRaw('(o.started_at, o.id) > (r.started_at, r.id)')
            .select(tx.raw('1')),
        ),
    )
    .whereNotExists(
      tx('stage_runs as o')
        .whereRaw(OF_STAGE_AND_FREIGHT)
        .whereRaw('(o.started_at, o.id) < (r.started_at, r.id)')
        .select(tx.raw('1')),
    )
    .whereNotExists(
      tx('stays as s')
        .whereRaw(
          's.pipeline_id = r.pipeline_id and s.stage = r.stage and s.freight_id = r.freight_id and s.since = r.started_at',
        )
        .whereRaw('(s.is_current or s.left_at is null)')
        .select(tx.raw('1')),
    )
    .whereExists(
      tx('stage_runs as n')
        .whereRaw('n.pipeline_id = r.pipeline_id and n.stage = r.stage')
        .whereRaw('(n.started_at, n.id) > (r.started_at, r.id)')
        .orderBy(['n.started_at', 'n.id'])
        .offset(keep - 1)
        .limit(1)
        .select(tx.raw('1')),
    )
    .orderBy(['r.started_at', 'r.id'])
    .limit(limit)
    .select<RunRow[]>('r.id', 'r.stage', 'r.finished_at', 'r.promotion_id');
  const rows = await lockRows(tx, old, 'r');
  const promotionIds = rows.flatMap(row => row.promotion_id ?? []);
  await storeReleases(tx, promotionIds);
  for (const row of rows) {
    const { run, tasks = [] } = (await getRun(tx, row.id)) ?? {};
    const done = [];
    for (const task of tasks) {
      done.push({
        ...task,
        steps: await readSteps(tx, { kind: 'task', id: task.id }),
        log: await allLines(tx, task.id),
      });
    }
    await deleteLines(
      tx,
      tasks.map(({ id }) => id),
    );
    // One insert per record, because logs can make it large.
    await insertArchiveRows(tx, [
      {
        id: row.id,
        pipeline_id: pipelineId,
        kind: 'run',
        stage: row.stage,
        at: row.finished_at,
        record: toJson({ run, tasks: done }),
      },
    ]);
  }
  await tx('stage_runs')
    .where(
      keyIn(
        tx,
        'id',
        rows.map(({ id }) => id),
      ),
    )
    .delete();
  return rows.length;
}

import {
  StageTask,
  StepRecord,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isUnfinished,
  NewTask,
  TaskPlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { compact, fromJson, NO_LEASE, toJson } from '../sql/rows';
import { openRuns } from './openRuns';
import { createSteps, readSteps } from '../steps/steps';
import { Changed } from '../tables';
import { Row } from '../tables/Table';
import { tasks } from '../tables/tasks';
import { Selection } from '../sql/batchedReads';
import { queueInsert } from '../sql/batchedInserts';

/**
 * Matches the tasks that workers run. A literal, so that the planner can use
 * the partial index.
 */
export const TASK_IS_OPEN = "state in ('Pending', 'Progressing')";

/**
 * Updates only changed columns, because claiming a task also modifies its row.
 * An abort request makes the task due immediately. A second task in the same
 * position violates the unique index.
 */
export async function saveTasks(
  tx: Knex,
  pipelineId: string,
  changed: Changed<StageTask>[],
  created: NewTask[],
): Promise<void> {
  const createdById = new Map(created.map(item => [item.task.id, item]));
  for (const { before, after } of changed) {
    const fresh = after && createdById.get(after.id);
    if (after && before) {
      const columns = tasks.changedColumns(before, after);
      await tx(tasks.name)
        .where({ id: after.id, pipeline_id: pipelineId })
        .update({
          ...columns,
          ...(columns.abort_requested_by && { wake_at: null }),
          ...(!isUnfinished(after) && NO_LEASE),
        });
    } else if (fresh) {
      await queueInsert(
        tx,
        tx(tasks.name).insert({
          ...tasks.toRow(after),
          pipeline_id: pipelineId,
          plan: toJson(fresh.plan),
          fence: 0,
        }),
      );
      await createSteps(tx, { kind: 'task', id: after.id }, fresh.steps);
    }
  }
}

/**
 * Selects the tasks of the current round of runs that are in progress or belong
 * to current freight.
 */
export function selectTasks(tx: Knex, pipelineId: string): Selection<Row> {
  return {
    columns: tasks.columns,
    rows: tx(tasks.name)
      .whereIn('run_id', openRuns(tx, pipelineId))
      .whereRaw(
        'round = (select round from stage_runs where stage_runs.id = tasks.run_id)',
      ),
  };
}

/**
 * Converts rows and sorts them: newest round first, then by phase and position.
 */
export function toTasks(rows: Row[]): StageTask[] {
  return rows.map(row => tasks.fromRow(row)).sort(byPosition);
}

export async function getTask(
  tx: Knex,
  id: string,
): Promise<
  | {
      pipelineId: string;
      task: StageTask;
      plan: TaskPlan;
      steps: StepRecord[];
    }
  | undefined
> {
  const row = await tx(tasks.name).where({ id }).first();
  return (
    row && {
      pipelineId: row.pipeline_id,
      task: tasks.fromRow(row),
      plan: fromJson<TaskPlan>(row.plan),
      steps: await readSteps(tx, { kind: 'task', id }),
    }
  );
}

/** Lists the tasks of a run: newest round first, then by phase and position. */
export async function listTasks(
  tx: Knex,
  runId: string,
  query: { phase?: TaskPhase; round?: number } = {},
): Promise<StageTask[]> {
  const rows = await tx(tasks.name)
    .where(compact({ run_id: runId, phase: query.phase, round: query.round }))
    .select([...tasks.columns]);
  return toTasks(rows);
}

/** Verification comes before the promotion phase. */
const PHASES: TaskPhase[] = ['verification', 'promotionTasks'];

function byPosition(a: StageTask, b: StageTask): number {
  return (
    compare(a.runId, b.runId) ||
    b.round - a.round ||
    PHASES.indexOf(a.phase) - PHASES.indexOf(b.phase) ||
    a.position - b.position
  );
}

function compare(a: string, b: string): number {
  if (a === b) {
    return 0;
  }
  return a < b ? -1 : 1;
}

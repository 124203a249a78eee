import {
  APPROVAL_STEP,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { COLUMNS, StepColumns, STEPS, toStep } from '../steps/steps';
import { Selection, sortedBy } from '../sql/batchedReads';
import { compact } from '../sql/rows';
import { openRuns } from '../stageRuns/openRuns';
import { TASK_IS_OPEN } from '../stageRuns/tasks';
import { WorkRef } from '../types';

type ActiveStepRow = StepColumns & { owner: string };

/** Selects the rows of `PipelineSnapshot.activeSteps`. */
export function selectActiveSteps(tx: Knex, pipelineId: string) {
  return {
    promotionSteps: selectOf(
      tx,
      'promotion',
      tx('promotions')
        .where({ pipeline_id: pipelineId })
        .whereRaw("phase = 'Running'"),
    ),
    taskSteps: selectOf(
      tx,
      'task',
      tx('tasks')
        .whereIn('run_id', openRuns(tx, pipelineId))
        .whereRaw(TASK_IS_OPEN),
    ),
  };
}

function selectOf(
  tx: Knex,
  kind: WorkRef['kind'],
  open: Knex.QueryBuilder,
): Selection<ActiveStepRow> {
  const { table, owner } = STEPS[kind];
  const active = tx(`${table} as s`)
    .whereIn(`s.${owner}`, open.select('id'))
    .whereRaw(
      `(s.state = 'Running' or s.state <> 'Pending' and not exists (
        select 1 from ${table} as later where later.${owner} = s.${owner}
          and later.position = s.position + 1 and later.state <> 'Pending'))`,
    )
    .select(`s.${owner} as owner`, 's.*');
  return { columns: ['owner', ...COLUMNS], rows: tx.from(active.as('active')) };
}

export function toActiveSteps(
  rows: Record<keyof ReturnType<typeof selectActiveSteps>, ActiveStepRow[]>,
): Required<Pick<PipelineSnapshot, 'activeSteps' | 'asking'>> {
  const stepsOf = (kind: WorkRef['kind']) =>
    sortedBy(rows[`${kind}Steps`], ['owner', 'step_id']).map(row => ({
      ...toStep(row),
      work: { kind, id: row.owner },
    }));
  const activeSteps = [...stepsOf('promotion'), ...stepsOf('task')];
  return {
    activeSteps,
    asking: activeSteps.flatMap(
      ({ work, id, uses, state, startedAt, output }) =>
        uses === APPROVAL_STEP && state === 'Running' && startedAt
          ? compact({ work, step: id, since: startedAt, output })
          : [],
    ),
  };
}

import {
  ConditionWatch,
  Pipeline,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  NewTimelineEntry,
  PendingEvent,
  planDefinition,
  PromotionPlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import {
  findStageRename,
  keepsPlan,
  StageRename,
  withNewName,
} from '../../planner/pass/stageRename';
import { fromJson, toJson } from '../sql/rows';
import { TABLES } from '../tables';
import { PipelineRow } from '../tables/pipelines';
import { declarationsIn, environmentsIn } from '../transactionContext';
import { StoredReport } from '../types';

/** SQL condition: the pipeline has a stage that was renamed. */
export const HAS_RENAMED_STAGE = `document like '%"formerNames":%'`;

/** The tables with a `stage` column. The change log keeps the names of its time. */
const STAGE_TABLES = [
  ...Object.values(TABLES)
    .filter(({ columns }) => columns.includes('stage'))
    .map(({ name }) => name),
  'alarms',
  'archive',
  'condition_transitions',
  'deployments',
  'forge_deployments',
  'forge_stages',
  'timeline',
];

const TARGET_TABLES = ['conditions', 'condition_transitions', 'target_states'];

/**
 * If a new document renames a stage, moves the stage's records to the new name,
 * and adds the old name to the document in `after`. Call it before storing that.
 *
 * @returns the timeline entries to append
 */
export async function followStageRename(
  tx: Knex,
  before: PipelineRow | undefined,
  after: PipelineRow,
  now: Date,
): Promise<NewTimelineEntry[]> {
  if (!before?.document || before.declared === after.declared) {
    return [];
  }
  const document = fromJson<Pipeline>(after.document!);
  const { stages } = fromJson<Pipeline>(before.document);
  const added = document.stages.filter(
    ({ name }) => !stages.some(it => it.name === name),
  );
  if (added.length === 0) {
    return [];
  }
  const rename = await findRename(tx, [before, after]);
  for (const stage of added) {
    const names = new Set([
      ...(await recordedNames(tx, after.id, stage.name)),
      ...(rename ? [...(rename.from.formerNames ?? []), rename.from.name] : []),
    ]);
    names.delete(stage.name);
    stage.formerNames = names.size > 0 ? [...names] : undefined;
  }
  after.document = toJson(document);
  if (!rename) {
    return [];
  }
  const [from, to] = [rename.from.name, rename.to.name];
  // Do not move the records if the new name already has some. The stage would
  // get the approvals and verifications of the earlier stage with that name.
  const isTaken = await hasRecords(tx, after.id, to);
  if (!isTaken) {
    await moveRecords(tx, after.id, rename);
  }
  const note = isTaken
    ? ` Its history did not follow, because an earlier stage ${to} has left records.`
    : '';
  return [
    {
      at: now.toISOString(),
      kind: 'stage.renamed',
      actor: 'promotions',
      stage: to,
      message: `${from} was renamed to ${to}.${note}`,
      data: { from },
    },
  ];
}

async function findRename(tx: Knex, rows: PipelineRow[]) {
  const environments = await environmentsIn(tx);
  const [earlier, later] = rows.map(row => {
    const identity = { id: row.id, entityRef: row.entity_ref };
    const { pipeline } = environments.assign(fromJson(row.document!), identity);
    const entity = fromJson<Record<string, unknown>>(row.entity);
    return { pipeline: { ...pipeline, ...identity }, entity };
  });
  return findStageRename(earlier, later, declarationsIn(tx));
}

/** A stage that is removed and added again gets its records back, and so its former names. */
async function recordedNames(tx: Knex, pipelineId: string, stage: string) {
  const renames: string[] = await tx('timeline')
    .where({ pipeline_id: pipelineId, stage, kind: 'stage.renamed' })
    .orderBy('id')
    .pluck('data');
  return renames.map(data => fromJson<{ from: string }>(data).from);
}

async function hasRecords(tx: Knex, pipelineId: string, stage: string) {
  for (const table of STAGE_TABLES) {
    if (
      await tx(table).where({ pipeline_id: pipelineId, stage }).first('stage')
    ) {
      return true;
    }
  }
  return false;
}

async function moveRecords(tx: Knex, pipelineId: string, rename: StageRename) {
  const [from, to] = [rename.from.name, rename.to.name];
  const rowsOf = (table: string, stage = to) =>
    tx(table).where({ pipeline_id: pipelineId, stage });
  const rewrite = async <T>(
    rows: Knex.QueryBuilder,
    { key, column }: { key: string; column: string },
    change: (value: T) => T,
  ) => {
    // One at a time, because plans are large.
    for (const id of await rows.clone().whereNotNull(column).pluck(key)) {
      const row = () => rows.clone().where(key, id).whereNotNull(column);
      // A report can be resolved in the meantime.
      for (const stored of await row().pluck(column)) {
        await row().update(column, toJson(change(fromJson(stored))));
      }
    }
  };
  for (const table of STAGE_TABLES) {
    await rowsOf(table, from).update({ stage: to });
  }
  for (const table of ['promotions', 'tasks']) {
    // Invalidate the leases, because their workers still use the old stage
    // name. Another worker takes over once a lease expires.
    await rowsOf(table).whereNotNull('lease_worker').increment('fence');
    await rewrite<PromotionPlan>(
      rowsOf(table),
      { key: 'id', column: 'plan' },
      plan => ({
        ...plan,
        stage: withNewName(plan.stage, rename),
      }),
    );
  }
  await rewrite<Stage>(
    rowsOf('task_authorizations'),
    { key: 'origin', column: 'definition' },
    stage => withNewName(stage, rename),
  );
  const events = tx('deployment_events')
    .where({ pipeline_id: pipelineId })
    .whereNotNull('position');
  const moved = (event: PendingEvent) => {
    const target =
      rename.renamesTarget && event.target === from ? to : event.target;
    return event.stage === from ? { ...event, stage: to, target } : event;
  };
  await rewrite<StoredReport>(
    events,
    { key: 'position', column: 'report' },
    report => ({ ...report, event: moved(report.event) }),
  );
  await rewrite(events, { key: 'position', column: 'event' }, moved);
  if (rename.renamesTarget) {
    for (const table of TARGET_TABLES) {
      await rowsOf(table).where({ target: from }).update({ target: to });
    }
    await rewrite<ConditionWatch[]>(
      rowsOf('stays').whereRaw('is_current'),
      { key: 'origin', column: 'health_checks' },
      watches =>
        watches.map(it => (it.target === from ? { ...it, target: to } : it)),
    );
  }
  if (keepsPlan(rename)) {
    const digests = [rename.from, rename.to].map(
      it => planDefinition(it).digest,
    );
    const rebind = (rows: Knex.QueryBuilder, column: string) =>
      rows.update(column, tx.raw('replace(??, ?, ?)', [column, ...digests]));
    const pending = () => rowsOf('promotions').where({ phase: 'Pending' });
    await rebind(rowsOf('approvals'), 'plan');
    await rebind(rowsOf('overrides'), 'plan');
    await rebind(pending(), 'bound_plan');
    await rebind(pending(), 'plan_digest');
  }
}

import {
  ChangeLogEntry,
  Promotion,
  StageRun,
  StageTask,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { TypedTimelineEntry } from '@promotions/backstage-plugin-promotions-common/internal';
import { Database } from './database';
import { TimelineRow, toEntry } from './history/timeline';
import { fromJson } from './sql/rows';
import { environmentsIn } from './transactionContext';
import { oldRuleChangeId } from './administration/backfillRules';
import { addEntries } from './changeLog/entries';
import { namesOf, stageEnvironments } from './changeLog/pipelines';
import { lockPipeline, LoggedWork, readWork, saveWork } from './changeLog/work';
import { ownWrites } from './changeLog/writes';
import { PipelineRow } from './tables/pipelines';

/** Small, because an archived record includes its logs. */
const BATCH_SIZE = 50;

/** The timeline entries that the backfill reads. */
const KINDS =
  /^(?:(?:policy|freeze)\.\w+|document\.changed|pipeline\.(?:archived|continued))$/;

interface BacklogRow {
  pipeline_id: string;
  last_entry_id: string | null;
}

/** Derives entries from the history that predates the change log. */
export async function backfillChangeLog(database: Database): Promise<void> {
  const backlog = (tx: Knex) => tx<BacklogRow>('change_log_to_fill');
  for (const row of await database.single(async tx => backlog(tx))) {
    await backfillPipeline(database, row);
    await database.single(async tx =>
      backlog(tx).where({ pipeline_id: row.pipeline_id }).delete(),
    );
  }
}

async function backfillPipeline(
  database: Database,
  { pipeline_id: id, last_entry_id: lastEntryId }: BacklogRow,
): Promise<void> {
  const [row, environments] = await database.write(async tx => {
    const [found] = await tx<PipelineRow>('pipelines').where({ id });
    return [found, stageEnvironments(found, await environmentsIn(tx))] as const;
  });
  /** Visits the pipeline's rows in ID order, with one transaction per batch. */
  const scan = async <Row extends { id: string }>(
    select: (tx: Knex) => Knex.QueryBuilder,
    visit: (item: Row, tx: Knex) => unknown,
  ) => {
    for (let after: string | undefined = ''; after !== undefined;) {
      const start: string = after;
      after = await database.write(async tx => {
        await lockPipeline(tx, id);
        const rows: Row[] = await select(tx)
          .where({ pipeline_id: id })
          .where('id', '>', start)
          .orderBy('id')
          .limit(BATCH_SIZE);
        for (const item of rows) {
          await visit(item, tx);
        }
        return rows[BATCH_SIZE - 1]?.id;
      });
    }
  };
  // Each table is read before the archive, to which its rows may move meanwhile.
  const scanArchive = <T>(
    kind: string,
    visit: (record: T & { id: string }, tx: Knex) => unknown,
  ) =>
    scan<{ id: string; record: string }>(
      tx => tx('archive').where({ kind }),
      (item, tx) => visit({ ...fromJson<T>(item.record), id: item.id }, tx),
    );

  const timeline: TypedTimelineEntry[] = [];
  const collect = (entry: TypedTimelineEntry) =>
    KINDS.test(entry.kind) && timeline.push(entry);
  await scan<TimelineRow>(
    tx => tx('timeline'),
    item => collect(toEntry(item)),
  );
  await scanArchive('timeline', collect);
  timeline.sort((a, b) => a.at.localeCompare(b.at));
  const renames = timeline.filter(entry => entry.kind === 'pipeline.continued');
  const namesAt = (at: string) => {
    const rename = renames.find(entry => entry.at > at);
    const entityRef = rename?.data.from ?? row.entity_ref;
    return { ...namesOf(row), entityRef, at };
  };
  const all = [...new Set(environments.values())];
  const entries = timeline
    .filter(entry => entry.id <= (lastEntryId ?? ''))
    .flatMap(entry => fromTimeline(entry, namesAt(entry.at), all));
  await database.write(tx => addEntries(tx, entries));

  const save = async (tx: Knex, work: LoggedWork | undefined) => {
    if (work) {
      const record = 'task' in work ? work.task : work.promotion;
      const write = ownWrites(work.steps).at(0)?.step;
      const at = write?.finishedAt ?? record.finishedAt ?? record.createdAt;
      const environment = work.environment ?? environments.get(record.stage);
      const initial = { ...namesAt(at), unknown: ['names' as const] };
      await saveWork(tx, { ...work, environment }, initial);
      if (work.environment) {
        await tx('deployments')
          .where({ promotion_id: record.id })
          .update({ environment });
      }
    }
  };
  const scanWork = (kind: 'promotion' | 'task') =>
    scan(
      tx => tx(`${kind}s`).select('id'),
      async (item, tx) => save(tx, await readWork(tx, { kind, id: item.id })),
    );
  // Promotions come first, because tasks copy their requesters and approvers.
  await scanWork('promotion');
  await scanArchive<{ promotion: Promotion; steps: StepRecord[] }>(
    'promotion',
    ({ promotion, steps }, tx) =>
      save(tx, { promotion, steps, environment: promotion.environment }),
  );
  await scanWork('task');
  await scanArchive<{
    run: StageRun;
    tasks: Array<StageTask & { steps: StepRecord[] }>;
  }>('run', async ({ run: { environment }, tasks }, tx) => {
    for (const task of tasks) {
      await save(tx, { task, steps: task.steps, environment });
    }
  });
}

/** The timeline says that a rule or document changed, but not how. */
function fromTimeline(
  entry: TypedTimelineEntry,
  names: ReturnType<typeof namesOf>,
  environments: string[],
): ChangeLogEntry[] {
  const { id, at, kind, actor, message } = entry;
  const rule = ruleOf(entry);
  if (rule) {
    const { subject, name } = rule;
    return [
      {
        id: oldRuleChangeId(subject, name, at),
        at,
        kind: subject,
        environments: [],
        name,
        actor,
        outcome: 'Changed',
        message,
        unknown: ['before'],
      },
    ];
  }
  return [
    {
      id,
      at,
      kind: 'document',
      environments,
      ...names,
      outcome: kind === 'pipeline.archived' ? 'Deleted' : 'Changed',
      message,
      unknown: ['author', 'commit', 'before', 'names'],
    },
  ];
}

function ruleOf({ kind, data }: TypedTimelineEntry) {
  switch (kind) {
    case 'policy.set':
    case 'policy.changed':
    case 'policy.ended':
      return { subject: 'policy', name: data.policy } as const;
    case 'freeze.set':
    case 'freeze.changed':
    case 'freeze.ended':
      return { subject: 'freeze', name: data.freeze } as const;
    default:
      return undefined;
  }
}

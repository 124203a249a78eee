import {
  finalStages,
  rolledBackBy,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Freight,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import {
  DeploymentRecord,
  isNewOutage,
  liveFreight,
  mayStillChange,
  progressOf,
  withDeployment,
  withOutageStart,
  withProgress,
} from '../../planner/delivery/record';
import { Database } from '../database';
import { sortedBy } from '../sql/batchedReads';
import { isPostgres } from '../sql/dialect';
import { FreightRow, toFreight } from '../freight/freight';
import { fromJson } from '../sql/rows';
import { promotions } from '../tables/promotions';
import { runs } from '../tables/runs';
import { Stay, stays } from '../tables/stays';
import { MAX_SKIPPED_FREIGHT } from './record';
import { saveDeployments } from './table';

/**
 * Backfills deployments that predate the `deployments` table, one pipeline at a
 * time.
 */
export async function fillDeployments(database: Database): Promise<void> {
  const ids: string[] = await database.single(knex =>
    knex('deployments_to_fill').pluck('pipeline_id'),
  );
  for (const id of ids) {
    await database.write(tx => fillPipeline(tx, id));
  }
}

async function fillPipeline(tx: Knex, id: string): Promise<void> {
  // Pipeline changes also take this lock first.
  const pipeline = await tx('pipelines')
    .where({ id })
    .forUpdate()
    .first('document');
  if (await tx('deployments_to_fill').where({ pipeline_id: id }).delete()) {
    const { document } = pipeline;
    const finals = document ? finalStages(fromJson(document)) : [];
    await saveDeployments(tx, id, await replay(tx, id, finals));
  }
}

/**
 * Rebuilds deployments from stays and freight. Runs supply the outcome if they
 * still exist.
 */
async function replay(
  tx: Knex,
  id: string,
  finals: string[],
): Promise<DeploymentRecord[]> {
  const freightIndex = await indexFreight(tx, id);
  const runOf = await runsByPromotion(tx, id);
  const rolledBack = await recordedRollbacks(tx, id);
  /** By stage and freight. */
  const closed = new Map<string, DeploymentRecord[]>();
  const closedOf = (record: { stage: string; freight: string }) => {
    const key = `${record.freight} ${record.stage}`;
    const list = closed.get(key) ?? [];
    closed.set(key, list);
    return list;
  };
  const open = new Map<string, DeploymentRecord[]>();
  for (const stay of await allStays(tx, id)) {
    const { promotionId, stage, freight, since: at } = stay;
    if (promotionId !== undefined) {
      const final = finals.includes(stage);
      const environment = runOf.get(promotionId)?.environment;
      const entered = { promotionId, stage, environment, final, freight, at };
      const before = open.get(stage) ?? [];
      const records = withEnd(
        withDeployment(before, entered, freightIndex(freight, before), {
          rolledBack: rolledBack.get(promotionId),
          unrecorded: !rolledBack.has(promotionId),
          earlier: [
            ...closedOf(entered),
            ...before.filter(record => record.freight === freight),
          ],
        }).map(record =>
          isNewOutage(record, before) ? withOutageStart(record, at) : record,
        ),
        entered,
        runOf.get(promotionId),
      );
      records
        .filter(record => !mayStillChange(record))
        .forEach(record => closedOf(record).push(record));
      open.set(stage, records.filter(mayStillChange));
    }
  }
  return [...closed.values(), ...open.values()].flat();
}

/** Returns the stored and the archived stays, oldest first. */
async function allStays(tx: Knex, id: string): Promise<Stay[]> {
  const own = { pipeline_id: id };
  const stored = await tx(stays.name).where(own);
  const archived = await tx('archive').where({ ...own, kind: 'stay' });
  const rows = [
    ...stored,
    ...archived.map(row => ({
      ...stays.toRow(fromJson(row.record)),
      id: row.id,
    })),
  ];
  return sortedBy(rows, ['since', 'id']).map(row => stays.fromRow(row));
}

/** Returns the IDs of rolled-back freight, by promotion. */
async function recordedRollbacks(tx: Knex, id: string) {
  const rows = await tx(promotions.name)
    .where({ pipeline_id: id })
    .whereRaw('(rollback_of is not null or rollback_details is not null)');
  return new Map(
    promotions.fromRows(rows).map(item => [item.id, rolledBackBy(item)]),
  );
}

/**
 * Indexes freight, so that the input of `withDeployment` is found without a
 * full scan.
 */
async function indexFreight(tx: Knex, pipelineId: string) {
  const rows = await tx<FreightRow>('freight')
    .where({ pipeline_id: pipelineId })
    .orderBy(['origin', 'sort_key']);
  const all = rows.map(toFreight);
  const indexes = new Map(all.map(({ id }, n) => [id, n]));
  const from = (id: string, count: number) => {
    const index = indexes.get(id) ?? all.length;
    return all.slice(index, index + count);
  };
  return (id: string, records: DeploymentRecord[]): Freight[] => {
    const latest = records.filter(record => record.latest);
    return [
      ...from(id, 1),
      ...latest.flatMap(record => from(record.freight, 1)),
      ...latest
        .flatMap(liveFreight)
        .flatMap(live => from(live, 1 + MAX_SKIPPED_FREIGHT)),
    ];
  };
}

/**
 * A run stores only its final outcome. A deleted run counts as an immediate
 * success.
 */
function withEnd(
  records: DeploymentRecord[],
  { promotionId, at }: Pick<DeploymentRecord, 'promotionId' | 'at'>,
  run?: StageRun,
): DeploymentRecord[] {
  const progress = run ? progressOf(run) : { live: true, verified: true };
  const endedAt = run?.firstSucceededAt ?? run?.finishedAt;
  const liveAt = [run?.verifyingSince, endedAt].sort()[0] ?? at;
  const live = { ...progress, verified: false };
  return withProgress(
    withProgress(records, promotionId, live, liveAt),
    promotionId,
    progress,
    endedAt ?? liveAt,
  );
}

async function runsByPromotion(tx: Knex, id: string) {
  const stored = await tx(runs.name).where({ pipeline_id: id });
  // Extract the run without the logs that are stored next to it.
  const run = isPostgres(tx)
    ? `substr(split_part(record, ',"tasks":', 1), length('{"run":') + 1)`
    : "json_extract(record, '$.run')";
  const archived: Array<{ run: string }> = await tx('archive')
    .where({ pipeline_id: id, kind: 'run' })
    .select(tx.raw(`${run} as run`));
  return new Map(
    [
      ...archived.map(row => fromJson<StageRun>(row.run)),
      ...stored.map(row => runs.fromRow(row)),
    ].map(item => [item.promotionId, item]),
  );
}

import {
  DeploymentRecord,
  finalStages,
  mayStillChange,
  progressOf,
  StageRun,
  withDeployment,
  withProgress,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { Database } from '../database';
import { isPostgres } from '../dialect';
import { FreightRow, toFreight } from '../freight';
import { fromJson } from '../rows';
import { runs } from '../tables/runs';
import { stays } from '../tables/stays';
import { saveDeployments } from './table';

/** Records what was deployed before there was a record, a pipeline at a time. */
export async function fillDeployments(
  database: Database,
  signal?: AbortSignal,
): Promise<void> {
  const ids: string[] = await database.single(knex =>
    knex('deployments_to_fill').pluck('pipeline_id'),
  );
  for (const id of ids) {
    if (signal?.aborted) {
      return;
    }
    await database.write(async tx => {
      // Changes of the pipeline take this lock first, too.
      const { document } = await tx('pipelines')
        .where({ id })
        .forUpdate()
        .first('document');
      const finals = document ? finalStages(fromJson(document)) : [];
      if (await tx('deployments_to_fill').where({ pipeline_id: id }).delete()) {
        await saveDeployments(tx, id, await replay(tx, id, finals));
      }
    });
  }
}

/** Stays and freight are kept for ever; runs tell how it went while they are. */
async function replay(
  tx: Knex,
  id: string,
  finals: string[],
): Promise<DeploymentRecord[]> {
  const own = { pipeline_id: id };
  const known = (await tx<FreightRow>('freight').where(own)).map(toFreight);
  const runOf = await runsByPromotion(tx, id);
  const closed: DeploymentRecord[] = [];
  const open = new Map<string, DeploymentRecord[]>();
  for (const row of await tx(stays.name).where(own).orderBy(['since', 'id'])) {
    const { promotionId, stage, freight, since: at } = stays.fromRow(row);
    if (promotionId !== undefined) {
      const final = finals.includes(stage);
      const entered = { promotionId, stage, final, freight, at };
      const records = withEnd(
        withDeployment(open.get(stage) ?? [], entered, known),
        entered,
        runOf.get(promotionId),
      );
      closed.push(...records.filter(record => !mayStillChange(record)));
      open.set(stage, records.filter(mayStillChange));
    }
  }
  return [...closed, ...[...open.values()].flat()];
}

/** A run keeps only how it ended. One that is gone counts as good at once. */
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
  const kept = await tx(runs.name).where({ pipeline_id: id });
  // Without the logs that lie beside it.
  const run = isPostgres(tx)
    ? `substr(split_part(record, ',"tasks":', 1), length('{"run":') + 1)`
    : "json_extract(record, '$.run')";
  const archived: Array<{ run: string }> = await tx('archive')
    .where({ pipeline_id: id, kind: 'run' })
    .select(tx.raw(`${run} as run`));
  return new Map(
    [
      ...archived.map(row => fromJson<StageRun>(row.run)),
      ...kept.map(row => runs.fromRow(row)),
    ].map(one => [one.promotionId, one]),
  );
}

import {
  compareFreight,
  DeploymentRecord,
  describeRollbackByHand,
  Freight,
  isNewOutage,
  liveFreight,
  markFailed,
  progressOf,
  recordsOf,
  rolledBackBy,
  withDeployment,
  withOutageStart,
  withProgress,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { isDeepStrictEqual } from 'node:util';
import { externalReleaseId, listExternalReleases } from './externalReleases';
import { keyIn } from '../sql/dialect';
import { FreightRow, toFreight } from '../freight/freight';
import { toMillis } from '../sql/rows';
import { PipelineChanges } from '../types';
import { saveSubjects } from './subjects';
import { deployments, saveDeployments } from './table';
import { unhealthySince } from './unhealthySince';

/** Maximum number of skipped freight read for a stage, oldest first. */
export const MAX_SKIPPED_FREIGHT = 50;

/** Records deployments from runs and rollbacks by hand, or makes no query. */
export async function recordDeployments(
  tx: Knex,
  pipelineId: string,
  changes: PipelineChanges,
  now: Date,
): Promise<void> {
  const { runs: changed = [], promotions = [], finalStages = [] } = changes;
  const marks = (changes.rollbackMarks ?? [])
    .flatMap(({ after }) => after ?? [])
    .filter(describeRollbackByHand);
  const arrivals = listExternalReleases(changes);
  const runs = changed
    .flatMap(({ before, after }) =>
      after &&
      !(before && isDeepStrictEqual(progressOf(before), progressOf(after)))
        ? after
        : [],
    )
    .sort((a, b) => toMillis(a.startedAt) - toMillis(b.startedAt));
  for (const stage of new Set([...runs, ...marks].map(item => item.stage))) {
    const rows = await tx(deployments.name)
      .where({ pipeline_id: pipelineId, stage })
      .whereRaw('is_open');
    const stored = rows.map(row => deployments.fromRow(row));
    const final = finalStages.includes(stage);
    let records = stored;
    const deployed = [];
    for (const run of runs.filter(item => item.stage === stage)) {
      const { freight, environment, startedAt: at } = run;
      const { promotionId = externalReleaseId(pipelineId, freight, at) } = run;
      const arrival = arrivals.find(
        it => it.freight === freight && it.since === at,
      );
      const isKnown = recordsOf(records, promotionId).some(
        item => item.freight === freight,
      );
      const isRelease = run.promotionId !== undefined || arrival !== undefined;
      if (isRelease && !isKnown && run.state !== 'Superseded') {
        const promotion = promotions.find(
          ({ after }) => after?.id === promotionId,
        )?.after;
        const rolledBack = promotion
          ? rolledBackBy(promotion)
          : [arrival?.rolledBack ?? []].flat();
        const known = await relatedFreight(tx, pipelineId, freight, {
          records,
          rolledBack,
        });
        const added = withDeployment(
          records,
          { promotionId, stage, environment, final, freight, at },
          known,
          {
            rolledBack,
            unrecorded:
              promotion?.trigger === 'policy' && rolledBack.length === 0,
            earlier: [
              ...records.filter(record => record.freight === freight),
              ...(await earlierDeployments(tx, pipelineId, run, known)),
            ],
          },
        );
        records = await datedOutages(
          tx,
          pipelineId,
          records,
          added,
          promotion?.createdAt ?? at,
        );
      }
      if (records.some(it => it.promotionId === promotionId)) {
        deployed.push({ promotionId, subjects: changes.runSubjects?.[run.id] });
      }
      const time = now.toISOString();
      const updated = withProgress(records, promotionId, progressOf(run), time);
      // A run that never succeeded has failed since its deployment.
      records = run.firstSucceededAt
        ? await datedOutages(tx, pipelineId, records, updated, time)
        : updated;
    }
    for (const { freight, at } of marks.filter(item => item.stage === stage)) {
      const failed = records.map(it =>
        it.latest && it.freight === freight ? markFailed(it, 'rolledBack') : it,
      );
      records = await datedOutages(tx, pipelineId, records, failed, at);
    }
    await saveDeployments(
      tx,
      pipelineId,
      records.filter(record => !stored.includes(record)),
    );
    await saveSubjects(tx, pipelineId, deployed);
  }
}

/** Dates the failures that are new in `next`. Makes no query if there are none. */
async function datedOutages(
  tx: Knex,
  pipelineId: string,
  before: DeploymentRecord[],
  next: DeploymentRecord[],
  noticedAt: string,
): Promise<DeploymentRecord[]> {
  const failed = next.filter(record => isNewOutage(record, before));
  const since =
    failed[0] &&
    (await unhealthySince(tx, pipelineId, failed[0].stage, noticedAt));
  return next.map(record =>
    failed.includes(record)
      ? withOutageStart(record, noticedAt, since)
      : record,
  );
}

/** Makes no query for freight that is newer than all that the stage has had. */
async function earlierDeployments(
  tx: Knex,
  pipelineId: string,
  { stage, freight: id }: { stage: string; freight: string },
  known: Freight[],
): Promise<DeploymentRecord[]> {
  const freight = known.find(item => item.id === id);
  const isNewest = !known.some(
    item =>
      item.origin === freight?.origin && compareFreight(item, freight) < 0,
  );
  const rows = isNewest
    ? []
    : await tx(deployments.name).where({
        pipeline_id: pipelineId,
        stage,
        freight_id: id,
      });
  return rows.map(row => deployments.fromRow(row));
}

/** Reads the freight that `withDeployment` needs, in one query. */
async function relatedFreight(
  tx: Knex,
  pipelineId: string,
  id: string,
  {
    records,
    rolledBack,
  }: { records: DeploymentRecord[]; rolledBack: string[] },
): Promise<Freight[]> {
  const all = () => tx('freight').where({ pipeline_id: pipelineId });
  const newestOf = (ids: string[]) => all().whereIn('id', ids).max('sort_key');
  const latest = records.filter(record => record.latest);
  const named = latest.flatMap(item => [item.freight, ...liveFreight(item)]);
  const select = all().where(keyIn(tx, 'id', [id, ...named, ...rolledBack]));
  for (const record of latest) {
    const live = liveFreight(record);
    if (live.length > 0) {
      const skipped = all()
        .where({ origin: record.origin })
        .where('sort_key', '>', newestOf(live))
        .where('sort_key', '<', newestOf([id]))
        .orderBy('sort_key')
        .limit(MAX_SKIPPED_FREIGHT);
      select.unionAll(tx.select('*').from(skipped.as('skipped')));
    }
  }
  const rows: FreightRow[] = await select;
  return rows.map(toFreight);
}

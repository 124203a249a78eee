import {
  compareFreight,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeRollbackByHand,
  rolledBackBy,
  PromotionPlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import {
  DeploymentRecord,
  findContinued,
  isNewOutage,
  liveFreight,
  markFailed,
  recordsOf,
  withDeployment,
  withOutageStart,
  withProgress,
} from '../../planner/delivery/record';
import { externalReleaseId } from './externalReleases';
import { keyIn } from '../sql/dialect';
import { FreightRow, toFreight } from '../freight/freight';
import { fromJson } from '../sql/rows';
import { ChangedRelease, PipelineChanges } from '../types';
import { saveSubjects } from './subjects';
import { deployments, saveDeployments } from './table';
import { unhealthySince } from './unhealthySince';

/** Maximum number of skipped freight read for a stage, oldest first. */
export const MAX_SKIPPED_FREIGHT = 50;

/** Records deployments from releases and manual rollbacks. Makes no query if there are none. */
export async function recordDeployments(
  tx: Knex,
  pipelineId: string,
  changes: PipelineChanges,
  now: Date,
): Promise<void> {
  const marks = (changes.rollbackMarks ?? [])
    .flatMap(({ after }) => after ?? [])
    .filter(describeRollbackByHand);
  const all = (changes.releases ?? []).map(it => ({
    ...it,
    id: it.promotionId ?? externalReleaseId(pipelineId, it.freight, it.at),
  }));
  const time = now.toISOString();
  for (const stage of new Set([...all, ...marks].map(item => item.stage))) {
    const releases = all.filter(item => item.stage === stage);
    const stored = await readRecords(tx, pipelineId, stage, releases);
    let records = stored;
    const deployed = [];
    for (const release of releases) {
      const { progress, origin, subjects, run } = release;
      const entered = await enterRelease(tx, pipelineId, records, release);
      const { promotionId } = entered;
      if (entered.records.some(it => it.promotionId === promotionId)) {
        deployed.push({ promotionId, subjects });
      }
      records = withProgress(entered.records, promotionId, progress, time, [
        origin,
      ]);
      // Look up when the outage began only if the run had succeeded before.
      // Otherwise, it has been failing since its deployment.
      if (run?.firstSucceededAt) {
        records = await datedOutages(
          tx,
          pipelineId,
          entered.records,
          records,
          time,
        );
      }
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

type Release = ChangedRelease & { id: string };

/** Reads the records of a stage that may still change, and those of the releases. */
async function readRecords(
  tx: Knex,
  pipelineId: string,
  stage: string,
  releases: Release[],
): Promise<DeploymentRecord[]> {
  const ids = releases.flatMap(({ id, origin }) => [id, `${id}/${origin}`]);
  const rows = await tx(deployments.name)
    .where({ pipeline_id: pipelineId, stage })
    .whereRaw('is_open')
    .union(tx(deployments.name).where(keyIn(tx, 'promotion_id', ids)));
  return deployments.fromRows(rows);
}

/**
 * Adds a record for a release that is new and has changed what the stage runs.
 * Also returns the ID of the deployment to which its progress belongs.
 */
async function enterRelease(
  tx: Knex,
  pipelineId: string,
  records: DeploymentRecord[],
  release: Release,
): Promise<{ records: DeploymentRecord[]; promotionId: string }> {
  const { id: promotionId, stage, environment, final, freight, at } = release;
  const { promotion, external, origin } = release;
  const latest = records.find(it => it.latest && it.origin === origin);
  if (
    !release.isDeployment ||
    !(release.promotionId ?? external) ||
    recordsOf(records, promotionId).some(it => it.freight === freight) ||
    (latest && latest.at > at && latest.freight !== freight)
  ) {
    return { records, promotionId };
  }
  const rolledBack = promotion
    ? rolledBackBy(promotion)
    : [external?.rolledBack ?? []].flat();
  const wasRunning = external
    ? latest?.freight === freight
    : (await readReplaced(tx, promotionId)).includes(freight);
  const continued = findContinued(latest, freight, wasRunning);
  if (continued) {
    return { records, promotionId: continued.partOf ?? continued.promotionId };
  }
  // Promoting the version that already runs is no deployment, unless it rolls back the latest
  // one. That happens after a failed sync, which leaves the earlier version running.
  if (wasRunning && !(latest && rolledBack.includes(latest.freight))) {
    return { records, promotionId };
  }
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
      unrecorded: promotion?.trigger === 'policy' && rolledBack.length === 0,
      earlier: [
        ...records.filter(record => record.freight === freight),
        ...(await earlierDeployments(tx, pipelineId, release, known)),
      ],
    },
  );
  const noticedAt = promotion?.createdAt ?? at;
  return {
    records: await datedOutages(tx, pipelineId, records, added, noticedAt),
    promotionId,
  };
}

/**
 * Returns the IDs of the freight that the targets had when a promotion started. If
 * it started before they were first read, what it found in git decides.
 */
async function readReplaced(tx: Knex, id: string): Promise<string[]> {
  const row = await tx('promotions').where({ id }).first('plan');
  const { actual, replaces = [] }: Partial<PromotionPlan> = row
    ? fromJson(row.plan)
    : {};
  if (actual || replaces.length > 0) {
    return actual?.freight ?? replaces;
  }
  const stored: string[] = await tx('promotion_steps')
    .where({ promotion_id: id })
    .whereNotNull('version_fields')
    .pluck('version_fields');
  const pushes = stored.map(it =>
    fromJson<{ hadVersions?: boolean; versions: Record<string, string> }>(it),
  );
  return pushes.every(it => it.hadVersions)
    ? pushes.flatMap(it => Object.values(it.versions))
    : [];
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

import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import {
  failedPhase,
  isRollbackPromotion,
  releaseOutcome,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { DeploymentRecord } from '../../planner/delivery/record';
import { deployments } from '../delivery/table';
import { readPromotionOutcomes } from '../promotions/releases';
import { keyIn } from '../sql/dialect';
import { promotions } from '../tables/promotions';
import { getEntries, listEntries, updateEntry } from './entries';

type Release = NonNullable<ChangeLogEntry['release']>;

const FAILURES: Record<NonNullable<DeploymentRecord['failure']>, Release> = {
  deployment: { state: 'Failed', failedPhase: 'deploy' },
  verification: { state: 'Failed', failedPhase: 'verification' },
  rolledBack: { state: 'RolledBack' },
};

/** Lists entries with the outcomes of their releases, newest first. */
export const listChangeLog: typeof listEntries = async (tx, query) => {
  const page = await listEntries(tx, query);
  return { ...page, items: await withReleases(tx, page.items) };
};

/** Stores the outcomes of promotions before their records are archived. */
export async function storeReleases(tx: Knex, ids: string[]): Promise<void> {
  const entries = (await getEntries(tx, ids)).filter(it => !it.release);
  for (const entry of await withReleases(tx, entries)) {
    await updateEntry(tx, entry);
  }
}

/** An outcome can change long after the steps, so it is derived when read. */
async function withReleases(tx: Knex, entries: ChangeLogEntry[]) {
  const ids = entries.filter(it => !it.release).map(({ id }) => id);
  if (ids.length === 0) {
    return entries;
  }
  const stored = promotions.fromRows(
    await tx(promotions.name)
      .where(keyIn(tx, 'id', ids))
      .select(promotions.columns),
  );
  const deployed = deployments.fromRows(
    await tx(deployments.name).where(keyIn(tx, 'promotion_id', ids)),
  );
  const releases = new Map<string, Release>();
  for (const pipelineId of new Set(stored.map(it => it.pipelineId))) {
    const own = stored.filter(it => it.pipelineId === pipelineId);
    const followed = await readPromotionOutcomes(tx, pipelineId, own);
    for (const promotion of own) {
      const { run, rollback } = followed.get(promotion.id) ?? {};
      if (run || promotion.phase !== 'Succeeded') {
        releases.set(promotion.id, {
          ...releaseOutcome({ promotion, run, rollback }),
          failedPhase: run && failedPhase(run),
        });
      }
    }
  }
  return entries.map(entry => {
    const deployment = deployed.find(it => it.promotionId === entry.id);
    if (entry.external) {
      const { failure } = deployment ?? {};
      return { ...entry, failure, release: externalOutcome(deployment) };
    }
    if (entry.kind !== 'promotion' || entry.release) {
      return entry;
    }
    const isRollback =
      isRollbackPromotion(stored.find(({ id }) => id === entry.id)) ||
      deployment?.kind === 'rollback';
    return {
      ...entry,
      failure: deployment?.failure,
      rollback: isRollback || undefined,
      release: releases.get(entry.id) ?? archivedRelease(entry, deployment),
    };
  });
}

/** A release that was replaced in the pass that found it has no deployment. */
function externalOutcome(deployment: DeploymentRecord | undefined): Release {
  if (deployment?.failure) {
    return FAILURES[deployment.failure];
  }
  const unfinished = deployment?.latest ? 'Deploying' : 'Superseded';
  return { state: deployment?.liveAt ? 'Succeeded' : unfinished };
}

/** Derives the state of a release that was archived without its outcome. */
function archivedRelease(
  { outcome }: ChangeLogEntry,
  deployment: DeploymentRecord | undefined,
): Release {
  if (outcome !== 'Succeeded') {
    return { state: outcome === 'Aborted' ? 'Aborted' : 'Failed' };
  }
  if (deployment?.failure) {
    return FAILURES[deployment.failure];
  }
  return { state: deployment && !deployment.liveAt ? 'Superseded' : outcome };
}

import { toError } from '@backstage/errors';
import { withMissingPlans } from '@promotions/backstage-plugin-promotions-common/internal';
import { bindTaskAuthorizations } from '../../planner/pass/taskAuthorization';
import { backfillChangeLog } from '../../database/backfillChangeLog';
import { fillDeployments } from '../../database/delivery/fill';
import { backfillSortKeys } from '../../database/freight/freightOrder';
import { addMissingTerms } from '../../database/freight/terms';
import { listFreightWithoutPlans } from '../../database/gates/planParts';
import { addMissingFingerprints } from '../../database/identity/FingerprintStore';
import { listPipelinesWithUnboundTasks } from '../../database/stageRuns/taskAuthorizations';
import { migrateSnapshot } from './migrateSnapshot';
import { PipelineAccess } from '../PipelineAccess';
import { trackArtifacts } from './trackArtifacts';

/** The row of `data_upgrades`. Rename it to run the step again in a new release. */
const UPGRADE = { name: 'derived-data' };

/**
 * Derives what migrations cannot, because it needs the backend's code. Each part
 * selects the rows that it has not done, so the step continues after an
 * interruption, and several replicas can run it at once.
 */
const PARTS: Record<string, (access: PipelineAccess) => Promise<unknown>> = {
  'order the versions': ({ store }) => store.database.single(backfillSortKeys),
  'index the versions': ({ store }) =>
    repeat(() => store.database.write(addMissingTerms)),
  'track the artifacts': ({ store }) => trackArtifacts(store),
  'identify the pipelines': ({ store }) =>
    repeat(() => store.database.write(addMissingFingerprints)),
  'bind the approvals to their plans': bindApprovals,
  'bind the tasks to their environments': bindTasks,
  'fill the delivery metrics': ({ store }) => fillDeployments(store.database),
  'fill the change log': ({ store }) => backfillChangeLog(store.database),
};

/**
 * Upgrades the stored data, once. It must end before the backend reads a document or
 * serves a request, or an approval could be bound to a plan that was edited after it.
 */
export async function upgradeStoredData(access: PipelineAccess): Promise<void> {
  const { database } = access.store;
  if (
    await database.single(async tx =>
      tx('data_upgrades').where(UPGRADE).first(),
    )
  ) {
    return;
  }
  for (const [name, run] of Object.entries(PARTS)) {
    try {
      await run(access);
    } catch (cause) {
      throw new Error(
        `The upgrade of the stored data failed to ${name}. Start the backend again to continue, or restore the backup. ${toError(cause).message}`,
        { cause },
      );
    }
  }
  await database.single(async tx =>
    tx('data_upgrades').insert(UPGRADE).onConflict().ignore(),
  );
}

/** Runs batches until one has no rows. */
async function repeat(runBatch: () => Promise<number>): Promise<void> {
  let count: number;
  do {
    count = await runBatch();
  } while (count > 0);
}

async function bindApprovals(access: PipelineAccess): Promise<void> {
  const unbound = await access.store.database.single(tx =>
    listFreightWithoutPlans(tx, access.now()),
  );
  for (const [id, freight] of unbound) {
    await migrateSnapshot(access, id, withMissingPlans, { freight });
  }
}

async function bindTasks(access: PipelineAccess): Promise<void> {
  const { database } = access.store;
  for (const id of await database.single(listPipelinesWithUnboundTasks)) {
    await migrateSnapshot(access, id, bindTaskAuthorizations);
  }
}

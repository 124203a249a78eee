import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { withMissingPlans } from '@promotions/backstage-plugin-promotions-common/engine';
import { changesBetween } from '../../database/snapshots/difference';
import { RevisionConflictError } from '../../database/Store';
import { PipelineAccess, readSnapshotIfDeclared } from '../changePipeline';

const MAX_ATTEMPTS = 5;

/**
 * Binds the approvals and overrides of earlier versions to the current plans.
 * Must finish before the backend reads documents or serves requests, so that no
 * change comes first. A pipeline that fails is logged and skipped;
 * `changePipeline` binds it later.
 */
export async function bindStoredApprovals(
  access: PipelineAccess,
  logger: LoggerService,
): Promise<void> {
  const offline: PipelineAccess = {
    ...access,
    // Plans do not depend on people, and the catalog may not be running yet.
    people: {
      directoryFor: async () => ({ owners: [], members: {}, unknownUsers: [] }),
    },
  };
  const unbound = await access.store.listFreightWithoutPlans(access.now());
  for (const [pipelineId, freight] of unbound) {
    try {
      await bindPipeline(offline, pipelineId, freight);
    } catch (error) {
      logger.warn(
        `Failed to bind the approvals of pipeline ${pipelineId} to plans. They are bound when the pipeline is next evaluated.`,
        toError(error),
      );
    }
  }
}

async function bindPipeline(
  access: PipelineAccess,
  id: string,
  freight: string[],
  attempt = 1,
): Promise<void> {
  const before = await readSnapshotIfDeclared(access, id, { freight });
  const changes = before && changesBetween(before, withMissingPlans(before));
  if (!changes || Object.keys(changes).length === 0) {
    return;
  }
  try {
    await access.store.applyChanges(id, before.revision, changes, access.now());
  } catch (error) {
    if (!(error instanceof RevisionConflictError) || attempt >= MAX_ATTEMPTS) {
      throw error;
    }
    await bindPipeline(access, id, freight, attempt + 1);
  }
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { bindTaskAuthorizations } from '@promotions/backstage-plugin-promotions-common/engine';
import { changesBetween } from '../../database/snapshots/difference';
import { RevisionConflictError } from '../../database/Store';
import { PipelineAccess, readSnapshotIfDeclared } from '../changePipeline';

const MAX_ATTEMPTS = 5;

/**
 * Binds the task authorizations of the upgrade to the current environments and
 * inputs. Must finish before the backend reads documents or serves requests, so
 * that no change comes first. A pipeline that fails is logged and skipped.
 */
export async function bindStoredTasks(
  access: PipelineAccess,
  logger: LoggerService,
): Promise<void> {
  const offline: PipelineAccess = {
    ...access,
    // The catalog may not be running yet.
    people: {
      directoryFor: async () => ({ owners: [], members: {}, unknownUsers: [] }),
    },
  };
  for (const id of await access.store.listPipelinesWithUnboundTasks()) {
    try {
      await bindPipeline(offline, id);
    } catch (error) {
      logger.warn(
        `Failed to authorize the existing tasks of pipeline ${id}. They are read-only until the next start, promotion or authorizing rerun.`,
        toError(error),
      );
    }
  }
}

async function bindPipeline(
  access: PipelineAccess,
  id: string,
  attempt = 1,
): Promise<void> {
  const before = await readSnapshotIfDeclared(access, id);
  if (!before) {
    return;
  }
  const changes = changesBetween(before, bindTaskAuthorizations(before));
  try {
    await access.store.applyChanges(id, before.revision, changes, access.now());
  } catch (error) {
    if (!(error instanceof RevisionConflictError) || attempt >= MAX_ATTEMPTS) {
      throw error;
    }
    await bindPipeline(access, id, attempt + 1);
  }
}

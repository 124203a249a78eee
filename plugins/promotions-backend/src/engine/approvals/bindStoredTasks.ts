import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { bindTaskAuthorizations } from '@promotions/backstage-plugin-promotions-common/engine';
import { PipelineAccess } from '../changePipeline';
import { migrateSnapshot } from './migrateSnapshot';

/**
 * Binds the task authorizations of the upgrade to the current environments and
 * inputs. Must finish before the backend reads documents or serves requests, so
 * that no change comes first. A pipeline that fails is logged and skipped.
 */
export async function bindStoredTasks(
  access: PipelineAccess,
  logger: LoggerService,
): Promise<void> {
  for (const id of await access.store.listPipelinesWithUnboundTasks()) {
    try {
      await migrateSnapshot(access, id, bindTaskAuthorizations);
    } catch (error) {
      logger.warn(
        `Failed to authorize the existing tasks of pipeline ${id}. They are read-only until the next start, promotion or authorizing rerun.`,
        toError(error),
      );
    }
  }
}

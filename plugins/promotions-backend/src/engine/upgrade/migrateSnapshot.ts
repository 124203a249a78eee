import { changesBetween } from '../../database/snapshots/difference';
import { RevisionConflictError } from '../../database/Store';
import { pauseAfterConflict, readSnapshotIfDeclared } from '../changePipeline';
import { PipelineAccess } from '../PipelineAccess';
import { EngineSnapshot } from '../administration/rules';

const MAX_ATTEMPTS = 5;

/**
 * Rewrites a pipeline's stored state at startup, retrying on revision
 * conflicts. Unlike `changePipeline`, it runs no pass and does not query the
 * catalog, which may not be running yet.
 *
 * @param migrate - must be pure, and must not depend on `people`
 */
export async function migrateSnapshot(
  access: PipelineAccess,
  id: string,
  migrate: (snapshot: EngineSnapshot) => EngineSnapshot,
  options?: { freight: string[] },
): Promise<void> {
  const { store, now } = access;
  const offline: PipelineAccess = {
    ...access,
    people: {
      findUnknown: async () => [],
      directoryFor: async () => ({ owners: [], members: {}, unknownUsers: [] }),
    },
  };
  for (let attempt = 1; ; attempt++) {
    const before = await readSnapshotIfDeclared(offline, id, options);
    const changes = before && changesBetween(before, migrate(before));
    if (!changes || Object.keys(changes).length === 0) {
      return;
    }
    try {
      await store.applyChanges(id, before.revision, changes, now());
      return;
    } catch (error) {
      if (
        !(error instanceof RevisionConflictError) ||
        attempt >= MAX_ATTEMPTS
      ) {
        throw error;
      }
      await pauseAfterConflict(attempt);
    }
  }
}

import { matchPipelines, Stored } from './matchPipelines';
import { RENAME_WINDOW_MS } from './resemblance';

export interface RenameCandidate extends Stored {
  entityRef: string;
  revision: number;
  createdAt: number;
  /**
   * Whether a user confirmed it as new, or it has history that would be lost.
   */
  isIndependent: boolean;
}

/**
 * Finds the pipelines of an entity that was renamed in its catalog file: one
 * entity has left the file, and one has appeared with the same document.
 *
 * @param group - the active and recently archived pipelines of one declaration
 */
export function renamesIn(
  group: RenameCandidate[],
): Array<Record<'previous' | 'current', RenameCandidate>> {
  const active = group.filter(({ archivedAt }) => archivedAt === undefined);
  const archived = group.filter(
    ({ archivedAt, entityRef }) =>
      archivedAt !== undefined && entityRef !== active[0]?.entityRef,
  );
  const isOneEntity = (pipelines: RenameCandidate[]) =>
    new Set(pipelines.map(({ entityRef }) => entityRef)).size === 1;
  if (!isOneEntity(active) || !isOneEntity(archived)) {
    return [];
  }
  return matchPipelines(active, archived).flatMap((previous, index) => {
    const current = active[index];
    return previous &&
      !current.isIndependent &&
      current.id > previous.id &&
      current.createdAt > previous.archivedAt! - RENAME_WINDOW_MS
      ? { previous, current }
      : [];
  });
}

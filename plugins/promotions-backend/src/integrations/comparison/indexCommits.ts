import {
  CommitArtifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredOrigin,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CommitStore,
  IndexedCommit,
  UnindexedFreight,
} from '../../database/versions/CommitStore';
import { readSnapshotIfDeclared } from '../../engine/changePipeline';
import { watchedPaths } from './artifactChanges';
import { Comparer, CompareRequest } from './Comparer';
import { MAX_COMMITS } from './freightChanges';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** Number of versions per pipeline that are indexed after an upgrade. */
const MAX_BACKLOG = 100;
const RETRY_DELAY_MS = 15 * 60_000;

interface Dependencies {
  access: PipelineAccess;
  comparer: Pick<Comparer, 'compareInBackground'>;
}

/** Stores the commits that each new version adds, for the commit search. */
export async function indexCommits(
  { access, comparer }: Dependencies,
  signal: AbortSignal,
): Promise<void> {
  const store = new CommitStore(access.store.database);
  const now = access.now();

  /** Returns false if the rest has to wait for a later run. */
  const indexPipeline = async (id: string) => {
    const snapshot = await readSnapshotIfDeclared(access, id, {
      partial: true,
    });
    for (const version of await store.takeDue(id, now, MAX_BACKLOG)) {
      if (signal.aborted) {
        break;
      }
      const added =
        snapshot && (await addedCommits(comparer, snapshot, version));
      if (!added) {
        return false;
      }
      const retryAt = added.isComplete ? undefined : nextAttempt(version, now);
      await version.save(added.commits, retryAt);
    }
    return true;
  };

  let id = await store.nextPipeline(now);
  while (id && !signal.aborted) {
    let isIndexed = false;
    try {
      isIndexed = await indexPipeline(id);
    } finally {
      // Also after an error, so that one pipeline cannot block the others.
      if (!isIndexed) {
        await store.postpone(id, now, RETRY_DELAY_MS);
      }
    }
    id = await store.nextPipeline(now);
  }
}

/**
 * Returns when to retry. Retries never end, because an administrator may add a missing grant
 * or module at any time. The delay is the version's age, so it doubles with each attempt.
 */
function nextAttempt({ freight }: UnindexedFreight, now: Date): number {
  const age = now.getTime() - Date.parse(freight.createdAt);
  return now.getTime() + Math.max(age, RETRY_DELAY_MS);
}

/** Returns the freight's commits in a repository. */
export function commitsIn(
  { artifacts }: Freight,
  repository: string,
): CommitArtifact[] {
  return artifacts
    .filter(artifact => artifact.kind === 'commit')
    .filter(it => repositoryKey(it.repository) === repositoryKey(repository));
}

/** Returns undefined if a repository is temporarily unavailable. */
async function addedCommits(
  comparer: Dependencies['comparer'],
  snapshot: CompareRequest['snapshot'],
  { freight, predecessors }: UnindexedFreight,
): Promise<{ commits: IndexedCommit[]; isComplete: boolean } | undefined> {
  const heads = freight.artifacts.filter(it => it.kind === 'commit');
  const older = heads.length > 0 ? await predecessors() : [];
  const origin = snapshot.pipeline.origins.find(
    ({ name }) => name === declaredOrigin(freight),
  );
  const commits: IndexedCommit[] = [];
  let isComplete = true;
  for (const head of heads) {
    const { repository, commit } = head;
    const [previous] = older.flatMap(it => commitsIn(it, repository));
    if (previous && previous.commit !== commit) {
      const found = await comparer.compareInBackground({
        snapshot,
        repository,
        from: previous.commit,
        to: commit,
        limit: MAX_COMMITS,
        paths: watchedPaths(origin, head),
      });
      if ('transient' in found) {
        return undefined;
      }
      if ('message' in found) {
        isComplete = false;
      } else if (found.direction !== 'back') {
        commits.push(...found.commits.map(it => ({ ...it, repository })));
      }
    }
    // Last, so that the details from git take precedence.
    commits.push({ ...head, at: head.createdAt ?? freight.createdAt });
  }
  return { commits, isComplete };
}

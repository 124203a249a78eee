import { Unpublished } from '../git/unpublished';
import { Commit } from './commits';

/** How one attempt of `git-push` ended. */
export type Outcome =
  | Batched
  | LostRace
  /** Another step still has the lease on the branch. */
  | { kind: 'busy' }
  /** The cloned branch has moved, so the steps worked on stale files. */
  | { kind: 'moved'; head: string; remote: string }
  /** A branch for a pull request would have no changes, and was not created. */
  | { kind: 'emptyProposal'; head: string }
  /** The branch already has the commits of the clone. */
  | { kind: 'published'; state: Unpublished; tip: string }
  /** The branch already has identical changes. */
  | { kind: 'identical'; state: Unpublished; tip: string }
  /** The commits were pushed on their own. */
  | { kind: 'pushed'; state: Unpublished; tip: string };

/** The commits were pushed through the queue, perhaps with those of other steps. */
export interface Batched {
  kind: 'batched';
  /** The step's commits, if they had to be read or recreated. */
  commits?: Commit[];
  /** Number of steps that shared the push. */
  batchSize: number;
}

/** A push that lost to a concurrent one. */
export interface LostRace {
  kind: 'lost';
  error: Error;
  /** The head of the branch that the push expected. */
  remote?: string;
  /** The push was not sent, because the branch had already moved. */
  isUnsent?: boolean;
}

/**
 * The queue cannot push the commits: files that the steps used have changed, or
 * the branch may already have the commits.
 */
export interface Affected {
  kind: 'affected';
}

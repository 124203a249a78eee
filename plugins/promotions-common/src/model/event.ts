import { CommitReading } from './desiredState';
import { TargetPhase, TargetReport } from './stage';

/**
 * An accepted deployment event that the next pass will process.
 *
 * @ignore The public `IncomingDeployment` is derived from it.
 */
export type PendingEvent = {
  /** Id assigned by the sender. */
  id: string;
  sender: string;
  /** ISO 8601 time from the sender's clock, used to order events. */
  at: string;
  /** ISO 8601 time from the backend's clock. */
  receivedAt: string;
  stage: string;
  target: string;
  revision: string;
  phase: TargetPhase;
  /** The freight of the reported commit, if `revision` is an image that contradicts it. */
  expected?: string;
  imageMatch?: TargetReport['imageMatch'];
  /** Set if the phase is `Failed` although the revision was applied. */
  applied?: boolean;
  diagnosis?: TargetReport['diagnosis'];
  url?: string;
  message?: string;
  /** Set by the backend if a controller has applied this commit, and no image has it as its tag. */
  isManifestCommit?: boolean;
  /** Set by the backend: what the commit contains, unless a promotion recorded it. */
  reading?: CommitReading;
  /** Set by the backend if the commit could not be read when the event arrived. */
  isRetry?: boolean;
  /** Set by the backend if it has stopped retrying. The event is only logged. */
  isExpired?: boolean;
};

import {
  Pipeline,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { PendingEvent } from '@promotions/backstage-plugin-promotions-common/internal';
import { SeenDeployment } from '@promotions/backstage-plugin-promotions-node';

/** The revisions of a deployment, as a controller reports them. */
export type SeenRevisions = Omit<SeenDeployment, 'place'>;

/** A deployment report that is not resolved yet. */
export interface StoredReport {
  pipelineId: string;
  event: PendingEvent;
  /** Set if the revision to report depends on the stage's promotions. */
  candidates?: SeenRevisions;
  /** Set if the report is deferred because it could not be resolved in time. */
  retryAt?: string;
}

/** The result of resolving a stored report. */
export interface Resolution {
  report: StoredReport;
  /** For the next pass. */
  event?: PendingEvent;
  /** Defers the report. */
  retryAt?: string;
  /** Settles the report without a pass. */
  outcome?: string;
  /** Deletes the report, so that the same ID can match a later promotion. */
  isUnmatched?: boolean;
}

/**
 * A pipeline's document and entity, used to match events and authorize their
 * senders.
 */
export interface DeclaredPipeline {
  archivedAt?: string;
  id: string;
  /** Incremented when the active document or the entity changes. */
  declared: number;
  /** Absent if the pipeline never had a valid document. */
  pipeline?: Pipeline;
  entity: Record<string, unknown>;
}

/**
 * The fields of a target's latest report that are needed to detect a change.
 */
export type LatestReport = Pick<
  TargetState,
  | 'revision'
  | 'phase'
  | 'at'
  | 'receivedAt'
  | 'reports'
  | 'expected'
  | 'imageMatch'
  | 'unhealthySince'
  | 'diagnosis'
> & { sender?: string };

/** The result of polling a sender's controller. */
export interface SenderPoll {
  sender: string;
  /** Absent if polling succeeds. */
  error?: string;
  /** When polling last switched between succeeding and failing. */
  since: string;
}

import {
  Pipeline,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';

/**
 * A pipeline's document and entity, used to match events and authorize their
 * senders.
 */
export interface DeclaredPipeline {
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
> & { sender?: string };

/** The result of polling a sender's controller. */
export interface SenderPoll {
  sender: string;
  /** Absent if polling succeeds. */
  error?: string;
  /** When polling last switched between succeeding and failing. */
  since: string;
}

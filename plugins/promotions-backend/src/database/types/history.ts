import { TimelineEntry } from '@promotions/backstage-plugin-promotions-common';

/** What follows from a change for the world outside, sent after its commit and at least once. */
export interface OutboxEntry {
  /** ULID. */
  id: string;
  pipelineId: string;
  /** Absent where the pipeline is gone. */
  entityRef?: string;
  /**
   * `timeline`: what was appended; `signal`: that something changed;
   * `notification`: what only people are still to be told.
   */
  kind: 'timeline' | 'signal' | 'notification';
  /** The timeline entry; of its data only texts that are short, and numbers. */
  entry?: TimelineEntry;
  createdAt: string;
  attempts: number;
  /** Of a notification, the audiences that have it. */
  reached?: string[];
}

import { OutboxMessage } from './outboxMessages';

/**
 * An outbound message about a change, delivered at least once after the commit.
 */
export interface OutboxEntry {
  /** ULID. */
  id: string;
  pipelineId: string;
  /** Absent if the pipeline was deleted. */
  entityRef?: string;
  /**
   * `timeline`: an appended timeline entry. `signal`: tells the frontend that
   * something changed. `notification`: only a notification to users remains to
   * be sent.
   */
  kind: 'timeline' | 'signal' | 'notification';
  /** Absent for a signal. */
  entry?: OutboxMessage;
  createdAt: string;
  attempts: number;
  /** The audiences that already received the notification. */
  reached?: string[];
}

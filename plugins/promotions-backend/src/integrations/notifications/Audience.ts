import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { NotificationKind } from './kinds';

/** What a message is about. */
export interface Place {
  entity: Record<string, unknown>;
  environment?: string;
  /** Former names of the environment. */
  formerNames?: string[];
}

/** One way to reach people. */
export interface Audience {
  /** Stored with a message that has reached it. */
  id: string;
  kinds: readonly NotificationKind[];
  /** Default: all places. */
  follows?(place: Place): boolean;
  /** @throws where it is to be tried again */
  send(message: NotificationSendOptions): Promise<void>;
}

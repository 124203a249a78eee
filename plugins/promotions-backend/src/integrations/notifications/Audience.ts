import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { NotificationKind } from './kinds';

/** The entity and environment that a message concerns. */
export interface MessageContext {
  entity: Record<string, unknown>;
  environment?: string;
  formerNames?: string[];
  /** The owners of the environment. */
  owners?: string[];
}

/** A delivery channel for notifications. */
export interface Audience {
  /** Stored with each message that was delivered to this audience. */
  id: string;
  kinds: readonly NotificationKind[];
  /** Whether each user has their own messages, which later ones replace. */
  isInbox?: boolean;
  /** Filters messages by entity and environment. Defaults to all. */
  follows?(context: MessageContext): boolean;
  /** @throws if the delivery failed; a TerminalError if the message itself is refused */
  send(message: NotificationSendOptions): Promise<void>;
}

import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import {
  DocumentStatus,
  Freight,
  PipelineName,
  Promotion,
  StageRun,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { OutboxMessage } from '../../database/types/outboxMessages';
import { PendingApproval } from '../../engine/approvals/pendingApproval';
import { NotificationKind } from './kinds';
import { promotionLink, stageLink } from './links';

/** The data that a notification is built from. */
export interface Subject {
  kind: NotificationKind;
  entry: OutboxMessage;
  pipeline: PipelineName;
  /** The current state of the pipeline document. */
  document?: DocumentStatus;
  /** Display name of the freight. */
  version?: string;
  /** The freight, followed by the rest of its set. */
  members?: Freight[];
  promotion?: Promotion;
  steps?: StepRecord[];

  /** Whether a rollback has replaced the promotion's version. */
  isRolledBack?: boolean;
  /** The stage run that followed the promotion. */
  run?: StageRun;
  approval?: PendingApproval;
  /** Set if the promotion is in an open train, which notifies this user if it stops. */
  trainRequester?: string;
  environmentOwners?: string[];
  /** The contacts of a stage that was made external, if it had mandatory requirements. */
  contacts?: string[];
}

/** A notification before it is formatted. */
export interface MessageDraft {
  to: string[];
  except?: string[];
  title: string;
  /** The sentences of the description. */
  body: Array<string | false | undefined>;
  link: string;
  /** Backstage shows `normal` with a green check mark, so bad news must not have it. */
  severity: NonNullable<NotificationSendOptions['payload']['severity']>;
  scope: string[];
}

/** Returns the user who requested the promotion, if any. */
export function promoter(promotion: Promotion | undefined): string[] {
  return promotion?.trigger === 'person' ? users([promotion.requestedBy]) : [];
}

export function toOwners({ entry, pipeline }: Subject) {
  return {
    // The notifications plugin resolves the entity's owners.
    to: [pipeline.entityRef],
    body: [entry.message],
    link: entry.promotionId
      ? promotionLink(entry.promotionId)
      : stageLink(pipeline, entry.stage),
    scope: [pipeline.id, `${entry.stage}`, `${entry.freight}`],
  };
}

/** A target may report a revision that matches no freight. */
export function versionOf({ version, entry }: Subject): string {
  return version ?? entry.freight?.slice(0, 7) ?? 'An unknown version';
}

export function users(refs: string[]): string[] {
  return refs.filter(ref => ref.startsWith('user:'));
}

import { OutboxMessage } from '../../database/types/outboxMessages';

/** Each kind is a notification topic that users can turn off. */
export const NOTIFICATION_KINDS = [
  'approval-wanted',
  'promotion-ended',
  'stage-failed',
  'stage-unhealthy',
  'stage-stalled',
  'rolled-back',
  'pipeline-message',
  'document-broken',
  'changed-outside',
  'drift',
] as const;

export type NotificationKind = (typeof NOTIFICATION_KINDS)[number];

const KINDS: Partial<Record<OutboxMessage['kind'], NotificationKind>> = {
  'approval.asked': 'approval-wanted',
  'promotion.planChanged': 'approval-wanted',
  'promotion.succeeded': 'promotion-ended',
  'promotion.failed': 'promotion-ended',
  'promotion.errored': 'promotion-ended',
  'promotion.aborted': 'promotion-ended',
  'release.succeeded': 'promotion-ended',
  'stage.failed': 'stage-failed',
  'rollback.refused': 'rolled-back',
  'step.notified': 'pipeline-message',
  'document.broken': 'document-broken',
  'stage.drifted': 'drift',
  'stage.unhealthy': 'stage-unhealthy',
  'stage.stalled': 'stage-stalled',
  'stage.rolledBack': 'rolled-back',
};

/** Returns the notification kind for an outbox message, if any. */
export function notificationKind({
  kind,
  data,
  actor,
  freight,
}: OutboxMessage): NotificationKind | undefined {
  if (kind === 'promotion.succeeded' && actor.startsWith('policy:')) {
    // No user requested this promotion.
    return undefined;
  }
  if (kind === 'stage.failed' && data?.members && data.members[0] !== freight) {
    // A set fails as a whole, so notify only for its first member.
    return undefined;
  }
  if (kind === 'stage.changedOutside') {
    // Other entries are earlier commits, or put the promoted version back.
    return data?.replaced && !data.repeated ? 'changed-outside' : undefined;
  }
  if (kind === 'promotion.created' && data?.rollbackOf !== undefined) {
    return 'rolled-back';
  }
  return KINDS[kind];
}

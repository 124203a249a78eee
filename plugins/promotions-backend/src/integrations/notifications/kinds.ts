import {
  FindingKind,
  getTraits,
  NotificationKind,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { findProblemEnd } from '../../planner/findings/alarms';
import {
  Alert,
  dataOf,
  OutboxMessage,
} from '../../database/types/outboxMessages';
import { findRequestEnd } from '../../engine/requestOutcomes';

export {
  NOTIFICATION_KINDS,
  type NotificationKind,
} from '@promotions/backstage-plugin-promotions-common/internal';

type ByMessage<T> = Partial<Record<OutboxMessage['kind'], T>>;

/**
 * Notification kinds of informational events and of messages from steps. Problems
 * and requests are notified as findings instead.
 */
const EVENT_KINDS: ByMessage<NotificationKind> = {
  'promotion.succeeded': 'promotion-ended',
  'promotion.aborted': 'promotion-ended',
  'release.succeeded': 'promotion-ended',
  'release.superseded': 'promotion-ended',
  'gate.approverDenied': 'approval-wanted',
  'step.notified': 'pipeline-message',
  'document.broken': 'document-broken',
  'stage.madeExternal': 'changed-outside',
};

/**
 * The kind of finding to assume for a message that carries none, such as a
 * message of an archived pipeline.
 */
const FINDING_BY_MESSAGE: ByMessage<FindingKind> = {
  'approval.asked': 'needsApproval',
  'promotion.planChanged': 'requestOutdated',
  'promotion.failed': 'promotionFailed',
  'promotion.errored': 'promotionFailed',
  'rollback.refused': 'rollbackRefused',
  'stage.changedOutside': 'changedOutside',
  'stage.drifted': 'drifted',
  'stage.failed': 'verificationFailed',
  'stage.rolledBack': 'rolledBack',
  'stage.stalled': 'stalled',
  'stage.unhealthy': 'unhealthy',
};

/** Returns the notification kind for an outbox message, if any. */
export function notificationKind(
  message: OutboxMessage,
): NotificationKind | undefined {
  const { kind, data, actor } = message;
  if (kind === 'train.notice') {
    return data.kind;
  }
  const finding = findingKindOf(message);
  if (finding) {
    return getTraits({ kind: finding }).notification ?? undefined;
  }
  if (kind === 'promotion.succeeded' && actor.startsWith('policy:')) {
    // No user requested this promotion.
    return undefined;
  }
  if (kind === 'promotion.created' && data?.rollbackOf !== undefined) {
    return 'rolled-back';
  }
  if (kind === 'stage.released' && data?.restricted) {
    return 'changed-outside';
  }
  return EVENT_KINDS[kind];
}

export function asksApprovers(message: OutboxMessage): boolean {
  return (
    message.kind === 'approval.asked' ||
    dataOf(message, 'finding')?.finding.needs === 'approvers'
  );
}

/** Returns the kind of the finding that an outbox message notifies of, if any. */
export function findingKindOf(message: OutboxMessage): FindingKind | undefined {
  const { kind, data, freight, hasFindings } = message;
  const isSilent =
    hasFindings ||
    (kind === 'stage.failed' && data?.members && data.members[0] !== freight) ||
    (kind === 'stage.changedOutside' && (!data?.replaced || data.repeated));
  const state = dataOf(message, 'stage.failed')?.state;
  return (
    dataOf(message, 'finding')?.finding.kind ??
    (isSilent ? undefined : (state ?? FINDING_BY_MESSAGE[kind]))
  );
}

/** Returns what ends the problem or the request of a message, if it has one. */
export function findAlarmEnd(message: OutboxMessage): string | undefined {
  switch (message.kind) {
    case 'finding':
      return (
        findProblemEnd(message.data.finding) ??
        findRequestEnd(
          asksApprovers(message) ? 'approval' : message.data.finding.kind,
          message.freight,
        )
      );
    case 'system.unavailable':
      return message.data.system && `outage/${message.data.system}`;
    case 'train.notice':
      return message.data.end;
    case 'document.broken':
      return 'document';
    default:
      return undefined;
  }
}

/** Whether a message says that a broken document is valid, or no longer in use. */
export function endsDocumentAlarm({ kind }: OutboxMessage): boolean {
  return kind === 'document.mended' || kind === 'pipeline.archived';
}

/** Returns the problems or the request whose end a message reports. */
export function findResolution(message: OutboxMessage): Alert['resolves'] {
  if (endsDocumentAlarm(message)) {
    return { ends: ['document'], message: message.message };
  }
  return 'resolves' in message ? message.resolves : undefined;
}

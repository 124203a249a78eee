import {
  fillIn,
  FindingKind,
  FindingNotification,
  FINDINGS,
  isRollbackPromotion,
  sentence,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { dataOf, OutboxMessage } from '../../database/types/outboxMessages';
import {
  MessageDraft,
  promoter,
  Subject,
  toOwners,
  users,
  versionOf,
} from './Subject';
import { findingKindOf } from './kinds';

/** Builds the notification of a finding, with its sentence and its first action. */
export function findingDraft(subject: Subject): MessageDraft {
  const { kind, entry, pipeline, promotion, environmentOwners = [] } = subject;
  const { finding, details } =
    dataOf(entry, 'finding') ?? ofEarlierVersion(entry, versionOf(subject));
  const { needs, tone, cause, title } = finding;
  const requester = promoter(promotion);
  const owners = toOwners(subject);
  // The user who rolled back or aborted knows.
  const actor =
    (finding.kind === 'rolledBack' && promotion?.requestedBy) ||
    (finding.kind === 'abortedPartway' && promotion?.abortRequestedBy);
  const scopes: Partial<Record<typeof kind, string[]>> = {
    'approval-wanted': promotion && [promotion.id],
    'promotion-ended': promotion && [promotion.id],
    'changed-outside': [pipeline.id, `${entry.stage}`],
    drift: [pipeline.id, `${entry.stage}`],
    'document-broken': [pipeline.id, `${cause.origin}`],
  };
  return {
    ...owners,
    to:
      needs === 'requester' && requester.length > 0
        ? requester
        : [...owners.to, ...requester, ...environmentOwners],
    except: users(actor ? [actor] : []),
    title,
    body: [
      cause.message && sentence(cause.message),
      ...details.filter(it => it.needs !== 'nobody').map(it => it.summary),
      finding.actions.at(0)?.text,
    ],
    severity:
      tone === 'danger' ||
      kind === 'changed-outside' ||
      isRollbackPromotion(promotion)
        ? 'high'
        : 'normal',
    scope: scopes[kind] ?? owners.scope,
  };
}

/** Before 1.2, the outbox had an event instead of the finding. */
function ofEarlierVersion(entry: OutboxMessage, freight: string) {
  const kind: FindingKind = findingKindOf(entry) ?? 'versionFailed';
  const { tone, sentence: template } = FINDINGS[kind];
  return {
    finding: {
      kind,
      tone,
      title: sentence(fillIn(template, { stage: entry.stage, freight })),
      cause: { message: entry.message, origin: undefined },
      needs: kind === 'promotionFailed' ? 'requester' : 'owners',
      actions: [],
    },
    details: [] as FindingNotification['details'],
  };
}

import { DEFAULT_NAMESPACE, parseEntityRef } from '@backstage/catalog-model';
import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import {
  PipelineName,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  setName,
  supersededBy,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { dataOf } from '../../database/types/outboxMessages';
import { isTransientFailure } from '../../lib/isTransientFailure';
import {
  MessageDraft,
  promoter,
  Subject,
  toOwners,
  users,
  versionOf,
} from './Subject';
import { asPlainText } from './escape';
import { findingDraft } from './findingMessages';
import { findingKindOf, NotificationKind } from './kinds';
import { promotionLink } from './links';
import {
  autoRollbackTitle,
  BROKEN_DOCUMENT,
  documentErrorsText,
  fitTitle,
  MAX_NAME_LENGTH,
  promotionEndedTitle,
  stepTitle,
  supersededTitle,
  TitleTemplate,
} from './texts';

/** Covers waits that no step declares, such as for checks before a merge. */
const LONG_PROMOTION_MS = 60_000;

const EVENT_DRAFTS: Partial<
  Record<NotificationKind, (subject: Subject) => MessageDraft | undefined>
> = {
  'promotion-ended': subject => {
    // A train notifies its own end.
    if (subject.promotion?.trainId) {
      return undefined;
    }
    return subject.entry.kind === 'release.superseded'
      ? releaseSuperseded(subject)
      : promotionEnded(subject);
  },
  'approval-wanted': approverDenied,
  'rolled-back': autoRollbackRequested,
  'changed-outside': subject =>
    subject.entry.kind === 'stage.madeExternal'
      ? madeExternal(subject)
      : restrictedRelease(subject),
  'pipeline-message': stepMessage,
  'document-broken': documentBroken,
};

/** Builds the notification, or returns undefined if it has no recipients. */
export function messageFor(
  subject: Subject,
): NotificationSendOptions | undefined {
  const draft = findingKindOf(subject.entry)
    ? findingDraft(subject)
    : EVENT_DRAFTS[subject.kind]?.(subject);
  if (!draft) {
    return undefined;
  }
  const { to, except = [], title, body, scope, ...payload } = draft;
  const fullTitle = titlePrefixOf(subject.pipeline) + title;
  const shortTitle = fitTitle(fullTitle);
  const description = [shortTitle !== fullTitle && title, ...body]
    .filter(Boolean)
    .join(' ');
  // A target can report an outside change before its commit is found in git.
  const group = subject.kind === 'drift' ? 'changed-outside' : subject.kind;
  const recipients = [...new Set(to)].filter(ref => !except.includes(ref));
  return recipients.length === 0
    ? undefined
    : {
        recipients: {
          type: 'entity',
          entityRef: recipients,
          ...(except.length > 0 && { excludeEntityRef: except }),
        },
        payload: {
          ...payload,
          title: shortTitle,
          description: asPlainText(description),
          topic: subject.kind,
          // A notification with the same scope replaces the earlier one.
          scope: [group, ...scope].join(':'),
        },
      };
}

export function titlePrefixOf(pipeline: Subject['pipeline']): string {
  return `${titleOf(pipeline)}: `;
}

/** Notifies the requester, unless the finding of an unattainable request does. */
function approverDenied(subject: Subject): MessageDraft | undefined {
  const { entry, promotion } = subject;
  if (promotion?.request?.state === 'unattainable') {
    return undefined;
  }
  const owners = toOwners(subject);
  const requester = promoter(promotion);
  return {
    ...owners,
    to: requester.length > 0 ? requester : owners.to,
    title: `An approver cannot approve ${versionOf(subject)} for ${entry.stage}.`,
    body: [
      entry.message,
      'Ask another approver, or ask an administrator to change the policy.',
    ],
    severity: 'high',
    scope: [...owners.scope, 'denied'],
  };
}

/**
 * Announces the request only. What the rollback needs next, such as a pull
 * request to merge, is notified by its findings.
 */
function autoRollbackRequested(subject: Subject): MessageDraft {
  const { entry, promotion } = subject;
  return {
    ...toOwners(subject),
    title: titleFor(autoRollbackTitle(promotion), subject),
    body: [entry.message, !promotion?.startedAt && promotion?.message],
    severity: 'high',
  };
}

/** Another tool has deployed a version during a freeze, or after its rejection. */
function restrictedRelease(subject: Subject): MessageDraft {
  const { entry, environmentOwners = [] } = subject;
  const owners = toOwners(subject);
  return {
    ...owners,
    to: [...owners.to, ...environmentOwners],
    title: `Another tool deployed ${versionOf(subject)} to ${
      entry.stage
    }, although it was blocked.`,
    severity: 'high',
  };
}

function madeExternal(subject: Subject): MessageDraft {
  const { entry, pipeline, contacts } = subject;
  return {
    ...toOwners(subject),
    // The pipeline's owners stand in if a protected stage has no contacts.
    ...(contacts?.length !== 0 && { to: contacts ?? [] }),
    title: `${entry.stage} was made external.`,
    body: [
      'Another tool deploys it now, so the requirements of policies are no longer enforced there.',
      'Review the change of the pipeline document.',
    ],
    severity: 'high',
    scope: [pipeline.id, `${entry.stage}`, 'external'],
  };
}

/** Builds a notification that a step of the pipeline requested. */
function stepMessage(subject: Subject): MessageDraft {
  const { entry, pipeline } = subject;
  const { to, key, severity, set } = dataOf(entry, 'step.notified') ?? {};
  const version = set ?? versionOf(subject);
  return {
    ...toOwners(subject),
    to: to?.split(' ') ?? [pipeline.entityRef],
    title: stepTitle(version, entry.stage),
    body: [
      entry.message,
      version.length > MAX_NAME_LENGTH && `It has ${version}.`,
    ],
    severity: severity ?? 'normal',
    scope: [pipeline.id, key ?? entry.id],
  };
}

/** Skips a document that is valid again, such as after a short outage. */
function documentBroken(subject: Subject): MessageDraft | undefined {
  const { document, pipeline } = subject;
  return document?.state === 'Broken' && !isTransientFailure(document.errors)
    ? {
        ...toOwners(subject),
        title: BROKEN_DOCUMENT.title,
        body: [
          documentErrorsText(document.errors),
          BROKEN_DOCUMENT[document.inForceSince ? 'withValid' : 'withoutValid'],
        ],
        severity: 'high',
        scope: [pipeline.id],
      }
    : undefined;
}

/**
 * Notifies the requester, or the owners if an automatic promotion was aborted.
 * Success is reported only after the stage run has also succeeded.
 */
function promotionEnded(subject: Subject): MessageDraft | undefined {
  const { promotion, entry, run } = subject;
  // Skip a promotion that may have changed the stage, because a finding notifies of it.
  if (
    !promotion ||
    (entry.hasFindings && promotion.desiredState && !supersededBy(promotion))
  ) {
    return undefined;
  }
  const succeeded = promotion.phase === 'Succeeded';
  if (succeeded && run && entry.kind === 'promotion.succeeded') {
    return undefined;
  }
  const byPerson = promotion.trigger === 'person';
  if (succeeded && !(byPerson && hasWaited(promotion, subject))) {
    return undefined;
  }
  return {
    to: byPerson ? [promotion.requestedBy] : [subject.pipeline.entityRef],
    // Skip the user who aborted it.
    except: entry.kind === 'promotion.aborted' ? users([entry.actor]) : [],
    title: titleFor(promotionEndedTitle(promotion), subject),
    body: [promotion.message || entry.message],
    link: promotionLink(promotion.id),
    severity: succeeded || supersededBy(promotion) ? 'low' : 'high',
    scope: [promotion.id],
  };
}

/**
 * Notifies the requester of a superseded release, unless a rollback has replaced
 * it. A rollback has its own notification.
 */
function releaseSuperseded(subject: Subject): MessageDraft | undefined {
  const { promotion, entry, isRolledBack } = subject;
  return promotion?.trigger === 'person' && !isRolledBack
    ? {
        to: [promotion.requestedBy],
        title: titleFor(supersededTitle, subject),
        body: [entry.message],
        link: promotionLink(promotion.id),
        severity: 'low',
        scope: [promotion.id],
      }
    : undefined;
}

/** Whether the requester had to wait before, during or after the steps. */
function hasWaited(
  { createdAt, startedAt, finishedAt = createdAt }: Promotion,
  { steps = [], run }: Subject,
): boolean {
  return (
    startedAt !== createdAt ||
    Date.parse(finishedAt) - Date.parse(createdAt) >= LONG_PROMOTION_MS ||
    steps.some(({ resumedAt }) => resumedAt) ||
    run?.finishedAt !== run?.startedAt
  );
}

function titleFor(template: TitleTemplate, subject: Subject): string {
  const { members = [], entry } = subject;
  const name = members.length < 2 ? versionOf(subject) : setName(members);
  return template(name, entry.stage);
}

/** Components in two namespaces can have the same name. */
function titleOf({ name, title = name, entityRef }: PipelineName): string {
  const { namespace } = parseEntityRef(entityRef);
  return namespace === DEFAULT_NAMESPACE ? title : `${title} (${namespace})`;
}

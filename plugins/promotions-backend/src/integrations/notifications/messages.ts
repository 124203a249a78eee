import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import {
  Freight,
  PipelineName,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ACTIONS,
  localRequirementMessage,
  memberName,
  personName,
  setName,
  supersededBy,
  withoutBackticks,
} from '@promotions/backstage-plugin-promotions-common/engine';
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
import { withoutTags } from './escape';
import { findingDraft } from './findingMessages';
import { findingKindOf, NotificationKind } from './kinds';
import { decisionLink, promotionLink } from './links';
import {
  approvalTitle,
  autoRollbackTitle,
  BROKEN_DOCUMENT,
  confirmationTitle,
  documentErrorsText,
  fitTitle,
  MAX_NAME_LENGTH,
  overrideTitle,
  promotionEndedTitle,
  stepApprovalTitle,
  stepTitle,
  TitleTemplate,
} from './texts';

/** Covers waits that no step declares, such as for checks before a merge. */
const LONG_PROMOTION_MS = 60_000;

const EVENT_DRAFTS: Partial<
  Record<NotificationKind, (subject: Subject) => MessageDraft | undefined>
> = {
  'approval-wanted': subject =>
    subject.entry.kind === 'promotion.planChanged'
      ? planChanged(subject)
      : overrideRequested(subject) ?? approvalRequested(subject),
  'promotion-ended': promotionEnded,
  'rolled-back': autoRollbackRequested,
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
  const fullTitle = `${titleOf(subject.pipeline)}: ${title}`;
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
          description: withoutTags(withoutBackticks(description)),
          topic: subject.kind,
          // A notification with the same scope replaces the earlier one.
          scope: [group, ...scope].join(':'),
        },
      };
}

function approvalRequested(subject: Subject): MessageDraft | undefined {
  const { approval, entry, pipeline, members = [] } = subject;
  if (!approval || approval.requirements.length === 0) {
    return undefined;
  }
  return {
    to: approval.requirements.flatMap(({ who = [] }) => {
      // Users with a permission cannot be listed, so fall back to the owners.
      const people = who.filter(ref => !ref.startsWith('permission:'));
      return people.length > 0 ? people : [pipeline.entityRef];
    }),
    except: approval.except,
    title: approval.step
      ? titleFor(stepApprovalTitle(approval.promotion), subject)
      : titleFor(approvalTitle(approval.promotion), subject, firstWithOthers),
    body: [
      approval.step?.message,
      !approval.step &&
        members.length > 1 &&
        `Your decision applies to ${memberName(
          members[0],
        )} only. Its approval also counts with other versions of the rest, or without them.`,
      approval.promotion && requested(approval.promotion),
      ...approval.requirements.map(({ message }) => message),
      ACTIONS.approve,
    ],
    link: decisionLink(pipeline.id, entry.stage, entry.freight),
    severity: 'normal',
    scope: [pipeline.id, `${entry.stage}`, `${entry.freight}`],
  };
}

/** Also goes to the approvers, if the promotion needs them as well. */
function overrideRequested(subject: Subject): MessageDraft | undefined {
  const { approval, entry, pipeline } = subject;
  if (!approval?.override || !approval.promotion) {
    return undefined;
  }
  const { promotion, override } = approval;
  const requirements = approval.requirements.filter(
    it => !it.approval?.unattainable,
  );
  const toApprovers = approvalRequested({
    ...subject,
    approval: { ...approval, requirements },
  });
  return {
    to: [...override.contacts, ...(toApprovers?.to ?? [])],
    except: users([promotion.requestedBy]),
    title: titleFor(overrideTitle(promotion, requirements.length > 0), subject),
    body: [
      requested(promotion),
      ...[...override.requirements, ...requirements].map(
        localRequirementMessage,
      ),
      ACTIONS.review,
    ],
    link: decisionLink(pipeline.id, entry.stage, promotion.freight[0]),
    severity: 'high',
    scope: [pipeline.id, `${entry.stage}`, `${entry.freight}`],
  };
}

/** The findings of the rollback follow, such as a pull request to merge. */
function autoRollbackRequested(subject: Subject): MessageDraft {
  const { entry, promotion } = subject;
  return {
    ...toOwners(subject),
    title: titleFor(autoRollbackTitle(promotion), subject),
    body: [entry.message, !promotion?.startedAt && promotion?.message],
    severity: 'high',
  };
}

/** Notifies the requester, or the owners if that is not a user. */
function planChanged(subject: Subject): MessageDraft | undefined {
  const { promotion, pipeline } = subject;
  const [requester = pipeline.entityRef] = promoter(promotion);
  return promotion?.phase === 'Pending'
    ? {
        ...toOwners(subject),
        to: [requester],
        title: titleFor(confirmationTitle(promotion), subject),
        severity: 'normal',
        scope: [promotion.id],
      }
    : undefined;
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

function requested({ requestedBy, reason }: Promotion): string {
  return `Requested by ${personName(requestedBy)}${
    reason ? `: ${reason}` : ''
  }.`.replace(/\.\.$/, '.');
}

/**
 * Notifies the requester, or the owners if an automatic promotion was aborted.
 * Success is reported only after the stage run has also succeeded.
 */
function promotionEnded(subject: Subject): MessageDraft | undefined {
  const { promotion, entry, run } = subject;
  // If it may have changed the stage, it is a finding.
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
    severity: succeeded ? 'low' : 'normal',
    scope: [promotion.id],
  };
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

function titleFor(
  template: TitleTemplate,
  subject: Subject,
  nameOf = setName,
): string {
  const { members = [], entry } = subject;
  const name = members.length < 2 ? versionOf(subject) : nameOf(members);
  return template(name, entry.stage);
}

function firstWithOthers([first, ...others]: readonly Freight[]): string {
  return `${memberName(first)} (with ${others.map(memberName).join(', ')})`;
}

function titleOf({ title, name }: PipelineName): string {
  return title ?? name;
}

import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import {
  DocumentStatus,
  Freight,
  PipelineName,
  Promotion,
  StageRun,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  localRequirementMessage,
  memberName,
  personName,
  sentence,
  setName,
  withoutBackticks,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { isTransientFailure } from '../../lib/isTransientFailure';
import { PendingApproval } from '../../engine/approvals/pendingApproval';
import { withoutTags } from './escape';
import { NotificationKind } from './kinds';
import { decisionLink, promotionLink, stageLink } from './links';
import {
  approvalText,
  autoRollbackText,
  bodyOf,
  brokenDocumentText,
  confirmationText,
  changedOutsideText,
  documentErrorsText,
  driftText,
  fitTitle,
  MAX_NAME_LENGTH,
  notRolledBackText,
  overrideText,
  promotionEndedText,
  rolledBackText,
  stageFailedText,
  stalledText,
  stepApprovalText,
  stepText,
  Text,
  unhealthyText,
} from './texts';
import { dataOf, OutboxMessage } from '../../database/types/outboxMessages';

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
  /** The stage run that followed the promotion. */
  run?: StageRun;
  approval?: PendingApproval;
  environmentOwners?: string[];
}

interface Draft {
  to: string[];
  except?: string[];
  text: Text;
  /** The cause, shown in the description. */
  why: string;
  link: string;
  severity: NonNullable<NotificationSendOptions['payload']['severity']>;
  scope: string[];
}

/** Covers waits that no step declares, such as for checks before a merge. */
const LONG_PROMOTION_MS = 60_000;

const SEVERITY_BY_PHASE: Partial<
  Record<Promotion['phase'], Draft['severity']>
> = {
  Succeeded: 'low',
  Aborted: 'normal',
};

const DRAFT_BUILDERS: Record<
  NotificationKind,
  (subject: Subject) => Draft | undefined
> = {
  'approval-wanted': subject =>
    subject.entry.kind === 'promotion.planChanged'
      ? planChanged(subject)
      : overrideRequested(subject) ?? approvalRequested(subject),
  'promotion-ended': promotionEnded,
  'stage-failed': subject => ({
    ...toOwners(subject),
    to: [subject.pipeline.entityRef, ...promoter(subject.promotion)],
    text: textOf(
      stageFailedText(
        dataOf(subject.entry, 'stage.failed')?.state,
        subject.promotion,
      ),
      subject,
    ),
    // The entry's message starts with the general title for a single member.
    why: bodyOf(
      {
        title: stageFailedText()(versionOf(subject), subject.entry.stage).title,
      },
      subject.entry.message,
    ),
    severity: 'high',
  }),
  'stage-unhealthy': subject => ({
    ...toOwners(subject),
    to: [
      subject.pipeline.entityRef,
      ...promoter(subject.promotion),
      ...(subject.environmentOwners ?? []),
    ],
    text: textOf(unhealthyText(subject.promotion), subject),
    why: subject.entry.message && sentence(subject.entry.message),
    severity: 'high',
  }),
  'stage-stalled': subject => ({
    ...toOwners(subject),
    to: [subject.pipeline.entityRef, ...promoter(subject.promotion)],
    text: textOf(stalledText(subject.promotion), subject),
    severity: 'normal',
  }),
  'rolled-back': subject =>
    subject.entry.kind === 'stage.rolledBack'
      ? rolledBackByUser(subject)
      : rolledBackByPolicy(subject),
  'pipeline-message': stepMessage,
  'document-broken': documentBroken,
  'changed-outside': subject => ({
    ...toOwners(subject),
    text: changedOutsideText(
      subject.entry.stage,
      dataOf(subject.entry, 'stage.changedOutside'),
    ),
    severity: 'high',
    scope: [subject.pipeline.id, `${subject.entry.stage}`],
  }),
  drift: subject => ({
    ...toOwners(subject),
    text: textOf(driftText, subject),
    why: sentence(subject.entry.message),
    severity: 'normal',
    scope: [subject.pipeline.id, `${subject.entry.stage}`],
  }),
};

/** Builds the notification, or returns undefined if it has no recipients. */
export function messageFor(
  subject: Subject,
): NotificationSendOptions | undefined {
  const draft = DRAFT_BUILDERS[subject.kind](subject);
  if (!draft) {
    return undefined;
  }
  const { to, except = [], text, why, scope, ...payload } = draft;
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
          title: fitTitle(`${titleOf(subject.pipeline)}: ${text.title}`),
          description: withoutTags(withoutBackticks(bodyOf(text, why))),
          topic: subject.kind,
          // A notification with the same scope replaces the earlier one.
          scope: [group, ...scope].join(':'),
        },
      };
}

function approvalRequested(subject: Subject): Draft | undefined {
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
    text: approval.step
      ? textOf(stepApprovalText(approval.promotion), subject)
      : textOf(approvalText(approval.promotion), subject, firstWithOthers),
    why: [
      approval.step?.message,
      !approval.step &&
        members.length > 1 &&
        `Your decision applies to ${memberName(
          members[0],
        )} only. Its approval also counts with other versions of the rest, or without them.`,
      approval.promotion && requested(approval.promotion),
      ...approval.requirements.map(({ message }) => message),
    ]
      .filter(Boolean)
      .join(' '),
    link: decisionLink(pipeline.id, entry.stage, entry.freight),
    severity: 'normal',
    scope: [pipeline.id, `${entry.stage}`, `${entry.freight}`],
  };
}

/** Also goes to the approvers, if the promotion needs them as well. */
function overrideRequested(subject: Subject): Draft | undefined {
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
    text: textOf(overrideText(promotion, requirements.length > 0), subject),
    why: [
      requested(promotion),
      ...[...override.requirements, ...requirements].map(
        localRequirementMessage,
      ),
    ].join(' '),
    link: decisionLink(pipeline.id, entry.stage, promotion.freight[0]),
    severity: 'high',
    scope: [pipeline.id, `${entry.stage}`, `${entry.freight}`],
  };
}

function rolledBackByPolicy(subject: Subject): Draft {
  const isRefused = subject.entry.kind === 'rollback.refused';
  return {
    ...toOwners(subject),
    text: textOf(
      isRefused ? notRolledBackText : autoRollbackText(subject.promotion),
      subject,
    ),
    severity: 'high',
  };
}

/** Notifies the owners, except the user who rolled back. */
function rolledBackByUser(subject: Subject): Draft {
  const { entry, promotion } = subject;
  return {
    ...toOwners(subject),
    except: users([entry.actor]),
    text: textOf(rolledBackText, subject),
    why: promotion ? requested(promotion) : '',
    severity: 'high',
  };
}

/** Notifies the requester, or the owners if that is not a user. */
function planChanged(subject: Subject): Draft | undefined {
  const { promotion, pipeline } = subject;
  const [requester = pipeline.entityRef] = promoter(promotion);
  return promotion?.phase === 'Pending'
    ? {
        ...toOwners(subject),
        to: [requester],
        text: textOf(confirmationText(promotion), subject),
        severity: 'normal',
        scope: [promotion.id],
      }
    : undefined;
}

/** Builds a notification that a step of the pipeline requested. */
function stepMessage(subject: Subject): Draft {
  const { entry, pipeline } = subject;
  const { to, key, severity, set } = dataOf(entry, 'step.notified') ?? {};
  return {
    ...toOwners(subject),
    to: to?.split(' ') ?? [pipeline.entityRef],
    text: stepText(set ?? versionOf(subject), entry.stage),
    severity: severity ?? 'normal',
    scope: [pipeline.id, key ?? entry.id],
  };
}

/** Skips a document that is valid again, such as after a short outage. */
function documentBroken(subject: Subject): Draft | undefined {
  const { document, pipeline } = subject;
  return document?.state === 'Broken' && !isTransientFailure(document.errors)
    ? {
        ...toOwners(subject),
        text: brokenDocumentText(document.inForceSince !== undefined),
        why: documentErrorsText(document.errors),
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
 * Notifies the requester, or the owners if an automatic promotion failed.
 * Success is reported only after the stage run has also succeeded.
 */
function promotionEnded(subject: Subject): Draft | undefined {
  const { promotion, entry, run } = subject;
  if (!promotion) {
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
    text: textOf(promotionEndedText(promotion), subject),
    why: promotion.message || entry.message,
    link: promotionLink(promotion.id),
    severity: SEVERITY_BY_PHASE[promotion.phase] ?? 'high',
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

/** Returns the user who requested the promotion, if any. */
function promoter(promotion: Promotion | undefined): string[] {
  return promotion?.trigger === 'person' ? users([promotion.requestedBy]) : [];
}

function toOwners({ entry, pipeline }: Subject) {
  return {
    // The notifications plugin resolves the entity's owners.
    to: [pipeline.entityRef],
    why: entry.message,
    link: entry.promotionId
      ? promotionLink(entry.promotionId)
      : stageLink(pipeline, entry.stage),
    scope: [pipeline.id, `${entry.stage}`, `${entry.freight}`],
  };
}

function textOf(
  text: (version: string, stage: string | undefined) => Text,
  subject: Subject,
  nameOf = setName,
): Text {
  const { members = [], entry } = subject;
  if (members.length < 2) {
    return text(versionOf(subject), entry.stage);
  }
  const name = nameOf(members);
  if (name.length <= MAX_NAME_LENGTH) {
    return text(name, entry.stage);
  }
  const { title, next = '' } = text(
    `${memberName(members[0])} and ${members.length - 1} more`,
    entry.stage,
  );
  return { title, next: `The set has ${setName(members)}. ${next}`.trim() };
}

function firstWithOthers([first, ...others]: readonly Freight[]): string {
  return `${memberName(first)} (with ${others.map(memberName).join(', ')})`;
}

/** A target may report a revision that matches no freight. */
function versionOf({ version, entry }: Subject): string {
  return version ?? entry.freight?.slice(0, 7) ?? 'An unknown version';
}

function users(refs: string[]): string[] {
  return refs.filter(ref => ref.startsWith('user:'));
}

function titleOf({ title, name }: PipelineName): string {
  return title ?? name;
}

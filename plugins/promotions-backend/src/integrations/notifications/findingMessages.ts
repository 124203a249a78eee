import {
  fillIn,
  FindingKind,
  FINDINGS,
  isInGroup,
  isProblem,
  isRollbackPromotion,
  memberName,
  parenthetical,
  personName,
  promotionPhrase,
  sentence,
  withCause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { FindingNotification } from '../../planner/pass/incidents';
import { dataOf } from '../../database/types/outboxMessages';
import {
  MessageDraft,
  promoter,
  Subject,
  toOwners,
  users,
  versionOf,
} from './Subject';
import { asksApprovers, findingKindOf } from './kinds';
import { decisionLink } from './links';
import {
  isRequestedByTrain,
  listApprovers,
} from '../../engine/approvals/pendingApproval';

/**
 * The action shown to users who can override. The finding's own action is worded
 * for the requester, and says whom to ask.
 */
const OVERRIDE_ACTION = 'Override or decline it under Needs my approval.';

/**
 * Notification scopes that give each kind of request its own inbox entry. One request
 * of a promotion can end in the same pass in which its next one begins. With a shared
 * scope, the outcome of the first would replace the notification of the second.
 */
const REQUEST_SCOPES: Partial<Record<string, string>> = {
  needsOverride: 'override',
  requestOutdated: 'confirmation',
  requestUnattainable: 'requirements',
  mergeBlocked: 'merge-block',
  canaryPaused: 'rollout',
};

/** Builds the notification of a finding, with its sentence and its first action. */
export function findingDraft(subject: Subject): MessageDraft | undefined {
  const { kind, entry, pipeline, promotion, environmentOwners = [] } = subject;
  const { finding, details, to } =
    dataOf(entry, 'finding') ?? deriveFinding(subject);
  const { needs, cause, title, links = [] } = finding;
  const requester = promoter(promotion);
  // Drop the notification of a request whose promotion has started or ended in the meantime.
  if (
    kind === 'approval-wanted' &&
    isInGroup(finding, 'request') &&
    !asksApprovers(entry) &&
    promotion &&
    promotion.phase !== 'Pending'
  ) {
    return undefined;
  }
  const owners = toOwners(subject);
  // Do not notify the user who rolled back or aborted.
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
  const action = finding.actions.at(0)?.text;
  const stopsTrain =
    isInGroup(finding, 'request') ||
    kind === 'promotion-ended' ||
    kind === 'stage-failed';
  // Every other finding is bad news, or is as urgent as a rollback.
  const isRoutine =
    kind === 'approval-wanted' &&
    finding.kind !== 'requestUnattainable' &&
    !isProblem(finding) &&
    !isRollbackPromotion(promotion);
  const draft: MessageDraft = {
    ...owners,
    to:
      needs === 'requester' && requester.length > 0
        ? requester
        : [...owners.to, ...requester, ...environmentOwners],
    except: users(
      [actor || [], stopsTrain ? (subject.trainRequester ?? []) : []].flat(),
    ),
    title,
    body: [
      cause.by
        ? withCause(`By ${personName(cause.by)}`, cause.message)
        : cause.message && sentence(cause.message),
      ...details
        .filter(it => it.needs !== 'nobody')
        .map(it =>
          it.cause.message === finding.cause.message ? it.title : it.summary,
        ),
      finding.lastChange,
      action,
      ...links.map(it => `${it.title}${parenthetical(it.target)}: ${it.url}`),
    ],
    severity: isRoutine ? 'normal' : 'high',
    scope: (scopes[kind] ?? owners.scope).concat(
      REQUEST_SCOPES[finding.kind] ?? [],
    ),
  };
  const link = decisionLink(pipeline.id, entry.stage, entry.freight);
  if (finding.kind === 'needsOverride') {
    const body = [requested(promotion), cause.message, OVERRIDE_ACTION];
    const except = users([promotion?.requestedBy ?? '']);
    const severity = 'high';
    return { ...draft, to: to ?? [], except, body, link, severity };
  }
  return asksApprovers(entry)
    ? toApprovers(
        subject,
        { ...draft, link, scope: owners.scope },
        { to, action },
      )
    : draft;
}

/**
 * Addresses the users whose approval is still missing, if any.
 *
 * @param notification - `to` has the new approvers, if the others were notified
 */
function toApprovers(
  { approval, entry, pipeline, members = [] }: Subject,
  draft: MessageDraft,
  notification: { to?: string[]; action?: string },
): MessageDraft | undefined {
  // A train requests the approvals of all its members at once.
  if (!approval?.requirements.length || isRequestedByTrain(approval)) {
    return undefined;
  }
  const { requirements, step, promotion, except } = approval;
  const member =
    members.length > 1 && members.find(it => it.id === entry.freight);
  return {
    ...draft,
    to: notification.to ?? listApprovers(approval, pipeline.entityRef),
    except,
    body: [
      step && withCause(`The step ${step.step} is waiting`, step.message),
      !step &&
        member &&
        `Your decision applies to ${memberName(
          member,
        )} only. Its approval also counts with other versions of the rest of its set, or without them.`,
      requested(promotion),
      ...requirements.map(({ message }) => message),
      notification.action,
    ],
  };
}

function requested(promotion: Subject['promotion']): string | undefined {
  return (
    promotion &&
    withCause(
      `Requested by ${personName(promotion.requestedBy)}`,
      promotion.reason,
    )
  );
}

/** Derives the finding of a message that has none, as for an archived pipeline. */
function deriveFinding(subject: Subject) {
  const { entry, promotion } = subject;
  const { stage } = entry;
  const freight = versionOf(subject);
  const request = promotionPhrase(promotion, freight, stage);
  const kind: FindingKind = findingKindOf(entry) ?? 'versionFailed';
  const { tone, needs, sentence: template } = FINDINGS[kind];
  return {
    finding: {
      kind,
      tone,
      title: sentence(fillIn(template, { stage, freight, request })),
      cause: { message: entry.message, origin: undefined, by: undefined },
      needs,
      actions: [],
      lastChange: undefined,
      links: undefined,
    },
    to: undefined,
    details: [] as FindingNotification['details'],
  };
}

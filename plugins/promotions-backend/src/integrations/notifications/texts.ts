import {
  DocumentError,
  Promotion,
  StageStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fillIn,
  isRollbackPromotion,
  promotionPhrase,
  SituationName,
  SITUATIONS,
  STAGE_ACTIONS,
  stallOf,
  supersededBy,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ForwardedData } from '../../database/types/outboxMessages';

/** The text of a notification, without the cause. */
export interface Text {
  /** The event, version and stage. */
  title: string;
  /** The suggested action for the recipient. */
  next?: string;
}

type TextTemplate = (version: string, stage: string | undefined) => Text;

const RECOVER = 'Promote a working version, or roll back.';

export const rolledBackText = situationText('rolledBack');
export const driftText: TextTemplate = (version, stage) => ({
  ...situationText('drifted')(version, stage),
  next: `Roll back ${stage} if that was intended, or promote ${version} again.`,
});

/** @param promotion - the one whose release is in progress, if any */
export function unhealthyText(promotion?: Promotion): TextTemplate {
  if (promotion?.phase === 'Running') {
    return situationText('unhealthyRollout');
  }
  return promotion
    ? (version, stage) => ({
        title: `${stage} is unhealthy after the ${
          isRollbackPromotion(promotion) ? 'rollback to' : 'release of'
        } ${version}.`,
        next: RECOVER,
      })
    : situationText('unhealthy');
}

/** The cause says what to check. */
export function stalledText(promotion?: Promotion): TextTemplate {
  return (version, stage) => ({
    title: situationText(stallOf(promotion))(version, stage).title,
  });
}

export function promotionEndedText(promotion: Promotion): TextTemplate {
  const { phase, freight } = promotion;
  return (version, stage) => {
    const subject = `The ${promotionPhrase(promotion, version, stage)}`;
    if (phase === 'Aborted') {
      const isSuperseded = supersededBy(promotion) !== undefined;
      return {
        title: `${subject} was ${isSuperseded ? 'superseded' : 'aborted'}.`,
      };
    }
    if (phase !== 'Succeeded') {
      return {
        title: `${subject} failed.`,
        next: 'Fix the problem and retry.',
      };
    }
    if (isRollbackPromotion(promotion)) {
      return rolledBackText(version, stage);
    }
    return freight.length > 1
      ? { title: `${subject} succeeded.` }
      : { title: `${version} was promoted to ${stage}.` };
  };
}

const DECIDE = 'Approve or reject it.';
export function approvalText(promotion: Promotion | undefined): TextTemplate {
  return (version, stage) => ({
    title: isRollbackPromotion(promotion)
      ? `The ${promotionPhrase(promotion, version, stage)} needs approval.`
      : `${version} needs approval for ${stage}.`,
    next: DECIDE,
  });
}

export function overrideText(
  promotion: Promotion,
  needsApproval: boolean,
): TextTemplate {
  const needs = needsApproval ? 'an override and approval' : 'an override';
  return (version, stage) => ({
    title: `The ${promotionPhrase(promotion, version, stage)} needs ${needs}.`,
    next: 'Review the request.',
  });
}

export function confirmationText(promotion: Promotion): TextTemplate {
  return (version, stage) => ({
    title: `The ${promotionPhrase(
      promotion,
      version,
      stage,
    )} needs confirmation.`,
  });
}

export function stepApprovalText(
  promotion: Promotion | undefined,
): TextTemplate {
  return (version, stage) => ({
    title: `A step of the ${promotionPhrase(
      promotion,
      version,
      stage,
    )} needs approval.`,
    next: DECIDE,
  });
}

/** On PostgreSQL, the notifications plugin rejects a longer title. */
const MAX_TITLE_LENGTH = 255;

export function fitTitle(title: string): string {
  return title.length > MAX_TITLE_LENGTH
    ? `${title.slice(0, MAX_TITLE_LENGTH - 1)}…`
    : title;
}

/** Maximum length of a set's name in a title. */
export const MAX_NAME_LENGTH = 130;

export const stepText: TextTemplate = (version, stage) =>
  version.length > MAX_NAME_LENGTH
    ? { title: `A release in ${stage}.`, next: `It has ${version}.` }
    : { title: `${version} in ${stage}.` };

/** @param promotion - the one that brought the version into the stage */
export function stageFailedText(
  state?: StageStatus,
  promotion?: Promotion,
): TextTemplate {
  if (isRollbackPromotion(promotion)) {
    return (version, stage) => ({
      title: `${version} failed in ${stage} after a rollback.`,
      next: 'Action required: investigate, then promote a working version.',
    });
  }
  // Earlier versions did not record the state.
  return state
    ? situationText(state)
    : (version, stage) => ({
        title: `${version} failed in ${stage}.`,
        next: RECOVER,
      });
}

/** Sent when a policy requests the rollback, which may still have to wait. */
export function autoRollbackText(
  rollback: Promotion | undefined,
): TextTemplate {
  return (version, stage) => {
    const subject = `An automatic rollback of ${stage} to ${version}`;
    return rollback?.startedAt
      ? {
          title: `${subject} started.`,
          next: 'Resume automation once a working version is available.',
        }
      : {
          title: `${subject} was requested.`,
          next: rollback?.message || undefined,
        };
  };
}

export const notRolledBackText: TextTemplate = (version, stage) => ({
  title: `${stage} could not be rolled back from ${version}.`,
  next: 'Action required: investigate, then promote a working version.',
});

/** The sentence and the primary action that the stage's card shows. */
function situationText(name: SituationName): TextTemplate {
  const { sentence, actions } = SITUATIONS[name];
  const action = actions.at(0);
  // A notification does not know the version that a rollback returns to.
  const advice = { ...STAGE_ACTIONS, rollBack: RECOVER };
  return (freight, stage = '') => ({
    title: `${fillIn(sentence, { stage, freight })}.`,
    next: action && fillIn(advice[action], { stage, freight }),
  });
}

export function changedOutsideText(
  stage: string | undefined,
  data: ForwardedData['stage.changedOutside'],
): Text {
  if (data?.ineffective) {
    return {
      title: `A change to ${stage} outside Promotions had no effect.`,
      next: `Roll back ${stage}, or promote the version that should run there.`,
    };
  }
  return {
    title: `${stage} was changed outside Promotions.`,
    next: data?.paused
      ? 'Automation is paused. Promote the version that should run there.'
      : 'Automation is not paused by this. The next promotion overwrites the change.',
  };
}

/** @param isInUse - whether an earlier valid document still applies */
export function brokenDocumentText(isInUse: boolean): Text {
  return {
    title: 'The pipeline document is invalid or missing.',
    next: isInUse
      ? 'The last valid document stays in use until this is fixed.'
      : 'Nothing can be promoted until this is fixed.',
  };
}

/** Describes the first error, and counts the rest. */
export function documentErrorsText([first, ...rest]: DocumentError[]): string {
  if (!first) {
    return '';
  }
  const place = [first.line > 0 && `Line ${first.line}`, first.path]
    .filter(Boolean)
    .join(', ');
  const message = first.message.replace(/[^.?!]$/, '$&.');
  return [
    place ? `${place}: ${message}` : message,
    rest.length === 1 && 'There is 1 more error.',
    rest.length > 1 && `There are ${rest.length} more errors.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Joins the cause and the suggested action, without repeating the title. */
export function bodyOf({ title, next }: Text, cause: string): string {
  const rest = cause.startsWith(title)
    ? cause.slice(title.length).trim()
    : cause;
  return [rest, next].filter(Boolean).join(' ');
}

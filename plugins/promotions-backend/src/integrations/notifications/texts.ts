import {
  DocumentError,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fillIn,
  FINDINGS,
  isRollbackPromotion,
  promotionPhrase,
  sentence,
  supersededBy,
} from '@promotions/backstage-plugin-promotions-common/internal';

/* The titles of events. A finding brings its own. */

export type TitleTemplate = (
  version: string,
  stage: string | undefined,
) => string;

function about(
  promotion: Promotion | undefined,
  predicate: string,
): TitleTemplate {
  return (version, stage) =>
    `The ${promotionPhrase(promotion, version, stage)} ${predicate}.`;
}

export function promotionEndedTitle(promotion: Promotion): TitleTemplate {
  if (promotion.phase !== 'Succeeded') {
    const how = supersededBy(promotion) ? 'superseded' : 'aborted';
    return about(promotion, `was ${how}`);
  }
  if (isRollbackPromotion(promotion)) {
    return (freight, stage) =>
      sentence(fillIn(FINDINGS.rolledBack.sentence, { stage, freight }));
  }
  return promotion.freight.length > 1
    ? about(promotion, 'succeeded')
    : (version, stage) => `${version} was promoted to ${stage}.`;
}

export const supersededTitle: TitleTemplate = (version, stage) =>
  `${version} was replaced in ${stage} before it was verified.`;

/** Sent when a policy requests the rollback, which may still have to wait. */
export function autoRollbackTitle(
  rollback: Promotion | undefined,
): TitleTemplate {
  const state = rollback?.startedAt ? 'started' : 'was requested';
  return (version, stage) =>
    `An automatic rollback of ${stage} to ${version} ${state}.`;
}

/** On PostgreSQL, the notifications plugin rejects a longer title. */
const MAX_TITLE_LENGTH = 255;

/** Cuts the middle, because the end says what has happened. */
export function fitTitle(title: string): string {
  const half = Math.floor(MAX_TITLE_LENGTH / 2);
  return title.length > MAX_TITLE_LENGTH
    ? `${title.slice(0, half)}…${title.slice(-half)}`
    : title;
}

/** Maximum length of a set's name in a title. */
export const MAX_NAME_LENGTH = 130;

export const stepTitle: TitleTemplate = (version, stage) =>
  `${version.length > MAX_NAME_LENGTH ? 'A release' : version} in ${stage}.`;

export const BROKEN_DOCUMENT = {
  title: 'The pipeline document is invalid or missing.',
  withValid: 'The last valid document stays in use until this is fixed.',
  withoutValid: 'Nothing can be promoted until this is fixed.',
};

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

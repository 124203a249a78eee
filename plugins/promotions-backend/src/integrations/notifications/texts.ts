import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { supersededBy } from '@promotions/backstage-plugin-promotions-common/engine';

/** The text of a notification, without the cause. */
export interface Text {
  /** The event, version and stage. */
  title: string;
  /** The suggested action for the recipient. */
  next?: string;
}

type TextTemplate = (version: string, stage: string | undefined) => Text;

const failed: TextTemplate = (version, stage) => ({
  title: `The promotion of ${version} to ${stage} failed.`,
  next: 'Fix the problem and retry.',
});

const ENDED: Partial<Record<Promotion['phase'], TextTemplate>> = {
  Succeeded: (version, stage) => ({
    title: `${version} was promoted to ${stage}.`,
  }),
  Aborted: (version, stage) => ({
    title: `The promotion of ${version} to ${stage} was aborted.`,
  }),
};

const setSucceeded: TextTemplate = (set, stage) => ({
  title: `The promotion of ${set} to ${stage} succeeded.`,
});

const superseded: TextTemplate = (version, stage) => ({
  title: `The promotion of ${version} to ${stage} was superseded.`,
});

const rolledBack: TextTemplate = (version, stage) => ({
  title: `${stage} was rolled back to ${version}.`,
});

export function promotionEndedText(promotion: Promotion): TextTemplate {
  const { phase, freight, rollback } = promotion;
  if (phase === 'Aborted' && supersededBy(promotion) !== undefined) {
    return superseded;
  }
  if (phase === 'Succeeded' && rollback) {
    return rolledBack;
  }
  return phase === 'Succeeded' && freight.length > 1
    ? setSucceeded
    : ENDED[phase] ?? failed;
}

export const approvalText: TextTemplate = (version, stage) => ({
  title: `${version} needs approval for ${stage}.`,
  next: 'Approve or reject it.',
});

export const stepApprovalText: TextTemplate = (version, stage) => ({
  ...approvalText(version, stage),
  title: `A step of the promotion of ${version} to ${stage} needs approval.`,
});

/** Maximum length of a set's name in a title. */
export const MAX_NAME_LENGTH = 130;

export const stepText: TextTemplate = (version, stage) =>
  version.length > MAX_NAME_LENGTH
    ? { title: `A release in ${stage}.`, next: `It has ${version}.` }
    : { title: `${version} in ${stage}.` };

export const stageFailedText: TextTemplate = (version, stage) => ({
  title: `${version} failed in ${stage}.`,
  next: 'Promote a working version, or roll back.',
});

export const rolledBackText: TextTemplate = (version, stage) => ({
  title: `${stage} is rolled back to ${version}.`,
  next: 'Resume automatic promotion once a working version is available.',
});

export const notRolledBackText: TextTemplate = (version, stage) => ({
  title: `${stage} could not be rolled back from ${version}.`,
  next: 'Action required: investigate, then promote a working version.',
});

export const driftText: TextTemplate = (version, stage) => ({
  title: `${version} runs in ${stage}, but was not promoted there.`,
  next: 'Promote the version that should run there.',
});

/** Joins the cause and the suggested action, without repeating the title. */
export function bodyOf({ title, next }: Text, cause: string): string {
  const rest = cause.startsWith(title)
    ? cause.slice(title.length).trim()
    : cause;
  return [rest, next].filter(Boolean).join(' ');
}

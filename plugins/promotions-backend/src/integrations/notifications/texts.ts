import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { supersededBy } from '@promotions/backstage-plugin-promotions-common/engine';

/** The text of a notification, without the cause. */
export interface Text {
  /** The event, version and stage. */
  title: string;
  /** The suggested action for the recipient. */
  next?: string;
}

type Of = (version: string, stage: string | undefined) => Text;

const failed: Of = (version, stage) => ({
  title: `The promotion of ${version} to ${stage} failed.`,
  next: 'Fix the problem and retry.',
});

const ENDED: Partial<Record<Promotion['phase'], Of>> = {
  Succeeded: (version, stage) => ({
    title: `${version} was promoted to ${stage}.`,
  }),
  Aborted: (version, stage) => ({
    title: `The promotion of ${version} to ${stage} was aborted.`,
  }),
};

const setSucceeded: Of = (set, stage) => ({
  title: `The promotion of ${set} to ${stage} succeeded.`,
});

const superseded: Of = (version, stage) => ({
  title: `The promotion of ${version} to ${stage} was superseded.`,
});

const rolledBack: Of = (version, stage) => ({
  title: `${stage} was rolled back to ${version}.`,
});

export function promotionEndedText(promotion: Promotion): Of {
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

export const approvalText: Of = (version, stage) => ({
  title: `${version} needs approval for ${stage}.`,
  next: 'Approve or reject it.',
});

export const stepApprovalText: Of = (version, stage) => ({
  ...approvalText(version, stage),
  title: `A step of the promotion of ${version} to ${stage} needs approval.`,
});

/** Maximum length of a set's name in a title. */
export const LONGEST_NAME = 130;

export const stepText: Of = (version, stage) =>
  version.length > LONGEST_NAME
    ? { title: `A release in ${stage}.`, next: `It has ${version}.` }
    : { title: `${version} in ${stage}.` };

export const stageFailedText: Of = (version, stage) => ({
  title: `${version} failed in ${stage}.`,
  next: 'Promote a working version, or roll back.',
});

export const rolledBackText: Of = (version, stage) => ({
  title: `${stage} is rolled back to ${version}.`,
  next: 'Resume automatic promotion once a working version is available.',
});

export const notRolledBackText: Of = (version, stage) => ({
  title: `${stage} could not be rolled back from ${version}.`,
  next: 'Action required: investigate, then promote a working version.',
});

export const driftText: Of = (version, stage) => ({
  title: `${version} runs in ${stage}, but was not promoted there.`,
  next: 'Promote the version that should run there.',
});

/** Joins the cause and the suggested action, without repeating the title. */
export function bodyOf({ title, next }: Text, why: string): string {
  const rest = why.startsWith(title) ? why.slice(title.length).trim() : why;
  return [rest, next].filter(Boolean).join(' ');
}

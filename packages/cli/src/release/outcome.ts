import {
  PromotionDetails,
  ReleaseState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isRollbackPromotion,
  stepJobUrl,
} from '@promotions/backstage-plugin-promotions-common/internal';

const ENDINGS: Partial<Record<ReleaseState, string>> = {
  Succeeded: 'is released in',
  Failed: 'failed in',
  Aborted: 'was aborted in',
  Superseded: 'was superseded in',
  RolledBack: 'was rolled back in',
};

/** Describes how a release ended, or else its current state. */
export function releaseText(
  promotion: PromotionDetails,
  version: string,
): string {
  const { stage, outcome: { state = 'Waiting' } = {} } = promotion;
  const isRollback = isRollbackPromotion(promotion);
  if (isRollback && state === 'Succeeded') {
    return `${stage} was rolled back to ${version}.`;
  }
  const subject = isRollback ? `The rollback to ${version}` : version;
  const progress = isRollback && state === 'Promoting' ? 'Running' : state;
  return ENDINGS[state]
    ? `${subject} ${ENDINGS[state]} ${stage}.`
    : `${subject} in ${stage}: ${progress}.`;
}

/** Describes the running step, if there is one. */
export function runningStep({ steps }: PromotionDetails): string | undefined {
  const step = steps.find(({ state }) => state === 'Running');
  if (!step) {
    return undefined;
  }
  const position = `Step ${step.index + 1} of ${steps.length}`;
  const title = `${position} (${step.name ?? step.uses}).`;
  const job = steps
    .filter(({ target }) => target === step.target)
    .flatMap(each => stepJobUrl(each) ?? [])
    .at(-1);
  return [title, step.message, job && `Job: ${job}`].filter(Boolean).join(' ');
}

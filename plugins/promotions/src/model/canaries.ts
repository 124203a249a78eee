import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  hasCanaryDetails,
} from '@promotions/backstage-plugin-promotions-common/engine';

/** The advice that the button of a Rollout follows. */
export const CANARY_ADVICE = [
  'continueCanary',
  'retryCanary',
  'finishRollback',
];

/** Returns the Rollouts whose traffic is known, those with an action first. */
export function listShownCanaries({ canaries = [] }: BoardStage) {
  return canaries
    .filter(hasCanaryDetails)
    .sort((a, b) => Number(!a.action) - Number(!b.action));
}

/** Whether the button of a Rollout is the first thing to do in a stage. */
export function isCanaryAdvised(stage: BoardStage): boolean {
  return CANARY_ADVICE.includes(findingsOf(stage)[0].actions.at(0)?.kind ?? '');
}

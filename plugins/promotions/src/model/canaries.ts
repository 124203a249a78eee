import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  hasCanaryDetails,
  isCanaryAdvice,
} from '@promotions/backstage-plugin-promotions-common/pages';

/** Returns the Rollouts whose traffic is known, those with an action first. */
export function listShownCanaries({ canaries = [] }: BoardStage) {
  return canaries
    .filter(hasCanaryDetails)
    .sort((a, b) => Number(!a.action) - Number(!b.action));
}

/** Whether the button of a Rollout is the first thing to do in a stage. */
export function isCanaryAdvised(stage: BoardStage): boolean {
  return isCanaryAdvice(findingsOf(stage)[0].actions.at(0)?.kind);
}

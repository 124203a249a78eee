import { FreightWithStatus } from '../model';
import { currentIds, Draft } from './Draft';
import { StageFacts } from './stageFacts';
import { listOpenReleases, Release } from '../execution/releases';
import { INVALID_RULE, MISSING_RULES } from '../rules/decision';
import { driftedTargets } from '../rules/desired';
import { isRollbackPromotion } from '../versions/rollbackPromotion';

/** Whether a final stage runs the version of a finding, which prevents its retraction. */
export function runsInFinalStage({ freight }: Draft, facts: StageFacts) {
  const version = facts.freight.find(
    (it): it is FreightWithStatus => it.id === freight[0] && 'status' in it,
  );
  return Object.keys(version?.status.currentlyIn ?? {}).some(stage =>
    facts.finalStages?.includes(stage),
  );
}

export function findReadError({ desired }: Pick<StageFacts, 'desired'>) {
  return desired.find(it => it.error && !it.outage)?.error;
}

/** Returns the reason why the running promotion may write nothing more, if its stage has left its rules. */
export function findMissingRules({ promotion }: StageFacts) {
  return promotion?.progress?.mergeBlockers?.find(
    it => it.gate === MISSING_RULES,
  );
}

/** Whether a rule that cannot apply blocks the merge of the running promotion. */
export function hasInvalidRule({ promotion }: StageFacts): boolean {
  const blockers = promotion?.progress?.mergeBlockers ?? [];
  return blockers.some(it => it.gate === INVALID_RULE);
}

/** Whether git and the targets have a new version whose pull request is still open. */
export function isOvertaken(
  { pullRequests, arrived, subject }: Release,
  facts: StageFacts,
): boolean {
  return (
    pullRequests.length > 0 &&
    arrived.length >= Math.max(1, facts.targets.length) &&
    !subject.freight.every(id => currentIds(facts).includes(id))
  );
}

/** Whether the stage is healthy again with the version that the running rollback is to replace. */
export function hasRecovered(facts: StageFacts): boolean {
  const { promotion, lastDowntime, runs } = facts;
  return (
    isRollbackPromotion(promotion) &&
    (lastDowntime?.endedAt ?? '') > promotion!.createdAt &&
    runs.every(({ state }) => state !== 'Failed') &&
    driftedTargets(facts).length === 0 &&
    listOpenReleases(facts)[0].arrived.length === 0
  );
}

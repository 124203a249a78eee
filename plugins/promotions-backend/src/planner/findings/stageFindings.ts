import {
  KnownFinding,
  withContext,
  Check,
  Draft,
  withDetails,
  StageFacts,
  byUrgency,
  completeFinding,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  checkManual,
  checkPauses,
  checkSetup,
  checkStarved,
  checkPolicyWait,
} from './checks/automation';
import { checkCanaries } from './checks/canaries';
import { checkUnknownFailure } from './checks/external';
import { checkHealth } from './checks/health';
import { checkHeldBack } from './checks/heldBack';
import { checkDrift, checkGit, checkUnreached } from './checks/outsideChanges';
import {
  checkEndedPromotions,
  checkNotStopped,
  checkRunningPromotion,
} from './checks/promotions';
import { checkRejected } from './checks/rejections';
import {
  checkApprovals,
  checkBehindPromotion,
  checkRequests,
} from './checks/requests';
import {
  checkAutoRollback,
  checkCalledOff,
  checkRolledBack,
} from './checks/rollbacks';
import { atRest, checkRuns } from './checks/runs';
import {
  checkExcludedTags,
  checkManifests,
  checkOrigins,
  checkOutages,
} from './checks/sources';
import {
  checkExpectedWaits,
  checkPullRequests,
  checkUnwantedMerges,
  checkStalls,
} from './checks/waits';
import { checkFailingPods, checkNotSynced } from './checks/serving';
import { withWorkload } from './causes';

/** The checks of the version in a stage. If they find nothing, that version needs no attention. */
const VERSION_CHECKS: Check[] = [
  checkHealth,
  checkCanaries,
  checkRuns,
  checkFailingPods,
  checkUnknownFailure,
  checkGit,
  checkDrift,
  checkUnreached,
];

const OTHER_CHECKS: Check[] = [
  checkRunningPromotion,
  checkEndedPromotions,
  checkNotStopped,
  checkRejected,
  checkNotSynced,
  checkStalls,
  checkPullRequests,
  checkUnwantedMerges,
  checkExpectedWaits,
  checkRequests,
  checkApprovals,
  checkAutoRollback,
  checkRolledBack,
  checkCalledOff,
  checkOutages,
  checkManifests,
  checkOrigins,
  checkExcludedTags,
  checkHeldBack,
  checkPauses,
  checkPolicyWait,
  checkManual,
  checkSetup,
  checkStarved,
  checkBehindPromotion,
];

/** The checks about promotions and automation, which an external stage does not have. */
const PROMOTION_CHECKS: Check[] = [
  checkUnreached,
  checkEndedPromotions,
  checkNotStopped,
  checkAutoRollback,
  checkRolledBack,
  checkCalledOff,
  checkPauses,
  checkSetup,
];

/** Returns every finding of a stage, most urgent first. There is at least one. */
export function stageFindings(facts: StageFacts, now: Date): KnownFinding[] {
  const all = draftFindings(facts, now);
  return all.map(finding =>
    completeFinding(withWorkload(finding, facts), facts, all),
  );
}

/** Like {@link stageFindings}, without the cost of texts and actions. */
export function draftFindings(facts: StageFacts, now: Date): Draft[] {
  const run = (checks: Check[]) =>
    checks
      .filter(check => !(facts.external && PROMOTION_CHECKS.includes(check)))
      .flatMap(check => check(facts, now.getTime()));
  const ofVersion = facts.controlFlow ? [] : run(VERSION_CHECKS);
  const all = [
    ...(ofVersion.length > 0 ? ofVersion : [atRest(facts)]),
    ...run(OTHER_CHECKS),
  ];
  return withDetails(all.sort(byUrgency)).map(it => withContext(it, facts));
}

import { listFailures } from '../execution/releases';
import {
  entityName,
  formatList,
  instantName,
  personName,
  sentence,
  withCause,
} from '../lib/sentences';
import {
  ACTIONS,
  fillIn,
  FINDING_KINDS,
  isProblem,
  FINDINGS,
  KnownFinding,
} from '../model';
import { promotionPhrase } from '../rules/rollbackMarks';
import { adviceFor } from './advice';
import { findFailureOf, withContext } from './assessment/describe';
import { describeLastChange } from './changes/listChanges';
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
import { Check, Draft } from './Draft';
import { describePermission } from './dryRun';
import { withDetails } from './explanations';
import { linksOf } from './links';
import { nameInStage } from './namesInStage';
import { StageFacts } from './stageFacts';
import { checkFailingPods, checkNotSynced } from './checks/serving';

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
  return all.map(finding => completeFinding(finding, facts, all));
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

/** Adds the texts and the actions. */
export function completeFinding(
  finding: Draft,
  facts: StageFacts,
  all: Draft[] = [],
): KnownFinding {
  const { requirement, gate, dueAt, occurrence, ...fields } = finding;
  const { kind, freight, cause } = fields;
  const { label, sentence: template } = FINDINGS[kind];
  const { name: stage, overrideContacts = [] } = facts;
  const nameOf = (ids: string[]) => nameInStage(facts, facts.freight, ids);
  const { origin, system } = cause;
  const request = facts.queue.find(({ id }) => id === fields.promotionId);
  const title = fillIn(template, {
    stage,
    freight: nameOf(freight),
    origin,
    system,
    request: promotionPhrase(request, nameOf(freight), stage),
  });
  return {
    ...fields,
    label,
    title: sentence(title),
    summary: withCause(
      cause.by ? `${title} by ${personName(cause.by)}` : title,
      cause.message,
    ),
    ...findLastChange(finding, facts),
    links: linksOf(finding, facts),
    actions: adviceFor(finding, facts, all).map(({ values, ...action }) => ({
      ...action,
      text:
        fillIn(ACTIONS[action.kind], {
          stage,
          freight: nameOf(action.freight),
          url: action.url ?? 'its pull request',

          noWayBack: facts.noWayBack?.message,
          requirement: requirement?.id ?? gate,
          until: requirement?.until && instantName(requirement.until),
          who:
            formatList(overrideContacts.map(entityName), 'or') ||
            'a user with the permission promotions.gate.override',
          ...values,
        }) + describePermission(action, facts),
    })),
  };
}

function findLastChange(finding: Draft, facts: StageFacts) {
  const failures =
    FINDINGS[finding.kind].failure && !finding.detailOf
      ? listFailures(facts)
      : [];
  const failure = findFailureOf(finding, failures);
  const lastChange = failure && describeLastChange(facts, failures, failure);
  return lastChange ? { lastChange } : undefined;
}

/** Orders findings, also of different stages, with the most urgent first. */
export function byUrgency(
  a: { kind: string; tone: string },
  b: { kind: string; tone: string },
): number {
  const toneRank = (it: typeof a) =>
    it.tone === 'danger' ? 2 : Number(isProblem(it));
  const kindRank = ({ kind }: typeof a) =>
    FINDING_KINDS.findIndex(it => it === kind);
  return toneRank(b) - toneRank(a) || kindRank(a) - kindRank(b);
}

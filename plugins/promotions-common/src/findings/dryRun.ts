import { findSuperseded } from '../execution/steps/superseding';
import { entityName, formatList, sentence } from '../lib/sentences';
import { ActionKind, Decision, FINDINGS, isCanaryAdvice } from '../model';
import { memberDecisions, needsOverride } from '../rules/decision';
import { isSetupProblem } from '../rules/gates/setup';
import { isRollbackPromotion } from '../versions/rollbackPromotion';
import { compareFreight, setNameIn } from '../versions';
import { readServing } from '../serving';
import { forRequirement } from './advisers';
import { findCanaryRetry } from './canaryAdvice';
import { aboutPromotion, Draft } from './Draft';
import {
  Advice,
  changeAtSource,
  endRunning,
  mayBeStuck,
  possibleAction,
} from './possibleActions';
import { StageFacts } from './stageFacts';

/** The actions that request a promotion. */
const PROMOTING_ACTIONS: ActionKind[] = [
  'rollBack',
  'keep',
  'restore',
  'redeploy',
  'verifyAdopted',
  'promote',
  'promoteAgain',
  'promoteServing',
  'retry',
];

/** The actions that help only if a promotion changes what is deployed. */
const REPAIRS: ActionKind[] = ['rollBack', 'redeploy', 'promoteAgain'];

/** The actions that run the steps of a failure again. */
const RERUNS: ActionKind[] = [
  'retry',
  'promoteAgain',
  'verifyAgain',
  'rerunTasks',
];

/**
 * Evaluates a request with the rules that would act on it. If it would fail
 * again, be refused or only queue, returns the step that clears the way instead.
 */
export function evaluateAction(
  action: Advice,
  finding: Draft,
  facts: StageFacts,
): Advice | undefined {
  const { cause, kind: problem } = finding;
  const { kind, freight, promotionId } = action;
  const { dryRun } = facts;
  const expression =
    RERUNS.includes(kind) &&
    dryRun?.findFailingExpression(freight, cause.message ?? '');
  if (expression) {
    return { kind: 'completeVersion', freight, values: { expression } };
  }
  if (!PROMOTING_ACTIONS.includes(kind)) {
    return action;
  }
  const canaryRetry =
    ['promoteAgain', 'retry'].includes(kind) &&
    FINDINGS[problem].failure &&
    findCanaryRetry(finding, facts);
  if (canaryRetry) {
    return possibleAction(canaryRetry, finding, facts);
  }
  const command = kind === 'promoteAgain' && findRetryCommand(freight, facts);
  if (command) {
    return { kind: 'retryInCluster', freight, values: { command } };
  }
  if (
    kind === 'promoteAgain' &&
    problem === 'deployFailed' &&
    facts.endsInGit
  ) {
    return { kind: 'retryDeployment', freight };
  }
  if (facts.external || (facts.isDeployedElsewhere && REPAIRS.includes(kind))) {
    return changeAtSource(facts);
  }
  if (kind === 'retry' && dryRun?.whyNotRetryable(promotionId!)) {
    return undefined;
  }
  const isRollback = kind === 'rollBack';
  const decision = isRollback ? facts.rollback : dryRun?.decide(freight);
  const first =
    decision &&
    (clearRefusal(decision, facts) ??
      (isRollback ? undefined : avoidWithdrawn(decision, facts)));
  if (first) {
    return first;
  }
  if (kind === 'retry' && decision && isRolledBackElsewhere(decision, facts)) {
    return { kind: 'replaceRolledBack', freight };
  }
  if (
    dryRun &&
    ['redeploy', 'restore'].includes(kind) &&
    isBehindPullRequest(freight, facts)
  ) {
    const next = ` That closes its pull request. Then promote ${setNameIn(
      facts,
      freight,
    )} again.`;
    return {
      kind: 'abort',
      ...aboutPromotion(facts.promotion!),
      values: { next },
    };
  }
  return mayBeStuck(facts) && dryRun?.wouldQueue(freight, isRollback)
    ? endRunning(facts)
    : { ...action, values: { obstacle: describeObstacle(decision, facts) } };
}

/**
 * Whether the version was rolled back in another stage, which speaks against a retry. False
 * for the version of a rollback: a failed rollback is retried regardless, because the stage
 * still needs it.
 */
function isRolledBackElsewhere(decision: Decision, facts: StageFacts): boolean {
  const members = memberDecisions(decision);
  const isWayBack = facts.promotions.some(
    it =>
      isRollbackPromotion(it) &&
      members.some(({ freight }) => it.freight.includes(freight)),
  );
  return (
    !isWayBack &&
    members
      .flatMap(({ warnings = [] }) => warnings)
      .some(it => it.kind === 'rolledBack' && it.stage !== decision.stage)
  );
}

function findRetryCommand(ids: string[], facts: StageFacts) {
  // The report of a restore can name the earlier version instead of the failed one.
  return readServing(facts)
    .facts.flatMap(({ report }) => report ?? [])
    .filter(it => ids.includes(it.freight ?? '') === (it.phase === 'Failed'))
    .find(it => it.diagnosis?.retryCommand)?.diagnosis?.retryCommand;
}

/**
 * Whether the freight is older than that of a running promotion's open pull request. Only a
 * rollback may replace a newer version, so that promotion must be aborted first.
 */
function isBehindPullRequest(ids: string[], facts: StageFacts): boolean {
  const running = findSuperseded(facts, ids);
  const select = (some: string[] = []) =>
    facts.freight.filter(it => some.includes(it.id));
  return select(running?.freight).some(next =>
    select(ids).some(
      it => it.origin === next.origin && compareFreight(next, it) < 0,
    ),
  );
}

/**
 * Replaces the advice to promote a version that was removed at source, because it may fail
 * to start. Advises Roll back if there is another way back, and otherwise a replacement.
 */
function avoidWithdrawn(
  decision: Decision,
  { rollback }: StageFacts,
): Advice | undefined {
  const members = memberDecisions(decision);
  const warning = members
    .flatMap(({ warnings = [] }) => warnings)
    .find(({ kind }) => kind === 'withdrawn');
  if (!warning) {
    return undefined;
  }
  const values = { withdrawal: `${sentence(warning.message)} ` };
  const back = rollback ? memberDecisions(rollback).map(it => it.freight) : [];
  return back.length > 0 && !members.some(it => back.includes(it.freight))
    ? { kind: 'rollBack', freight: back, values }
    : { kind: 'replaceWithdrawn', freight: [], values };
}

/**
 * Returns the action that removes the reason why the API would refuse the request.
 * Undefined if the API accepts it, which includes a request that only waits or asks for an
 * override.
 */
function clearRefusal(
  decision: Decision,
  facts: StageFacts,
): Advice | undefined {
  const member = memberDecisions(decision).find(it =>
    it.requirements.some(({ status }) => status === 'Unmet'),
  );
  const unmet =
    member?.requirements.filter(({ status }) => status === 'Unmet') ?? [];
  if (!member || (needsOverride(decision) && !unmet.some(isSetupProblem))) {
    return undefined;
  }
  const freight = [member.freight];
  const requirement =
    unmet.find(it => it.kind === 'rejected' || isSetupProblem(it)) ?? unmet[0];
  if (requirement.kind === 'origin') {
    return {
      kind: 'keepRunning',
      freight: [],
      values: { value: setNameIn(facts, freight) },
    };
  }
  return {
    kind: ['upstream', 'soak'].includes(requirement.kind)
      ? 'passUpstream'
      : forRequirement({ requirement, freight }, facts),
    freight,
    values: { requirement: requirement.id },
  };
}

/** The card lists the requirements, which can name stages that a reader may not see. */
function describeObstacle(
  decision: Decision | undefined,
  { desired }: StageFacts,
): string | undefined {
  const outage = desired.find(state => state.outage)?.outage;
  const mustOverride = decision && needsOverride(decision);
  const obstacles = [
    mustOverride && 'needs an override',
    !mustOverride &&
      decision?.verdict === 'Waiting' &&
      'starts once its requirements are met',
    outage && `has to wait until ${outage.system} can be reached`,
  ].filter(it => typeof it === 'string');
  return obstacles.length > 0 ? `, which ${formatList(obstacles)}` : undefined;
}

/** Says whom to ask, if the reader may not take the action. */
export function describePermission(
  { kind }: Advice,
  { dryRun, permissions, promoteContacts = [] }: StageFacts,
): string {
  const isAbort = ['abort', 'reconsiderRollback'].includes(kind);
  const isRequest =
    isAbort ||
    isCanaryAdvice(kind) ||
    [...PROMOTING_ACTIONS, ...RERUNS, 'chooseVersion'].includes(kind);
  const who = formatList(promoteContacts.map(entityName), 'or') || 'an owner';
  return dryRun &&
    isRequest &&
    permissions?.[isAbort ? 'abort' : 'promote'] === false
    ? ` You lack the permission, so ask ${who}.`
    : '';
}

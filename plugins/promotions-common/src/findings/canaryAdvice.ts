import { listCanaries, StageCanary } from '../execution/releases';
import { ActionKind, CANARY_ADVICE } from '../model';
import { CanaryAction, isStoppable } from '../model/canary';
import { Draft } from './Draft';
import { afterFailure, Candidates } from './failureAdvice';
import { StageFacts } from './stageFacts';
import { classifyCanary } from './classifyCanary';

/** The advice if only Argo CD can run an action. */
const IN_ARGO_CD: Record<CanaryAction, ActionKind> = {
  continue: 'continueInArgoCd',
  retry: 'retryInArgoCd',
  finish: 'finishInArgoCd',
};

export function forCanary(finding: Draft, facts: StageFacts): Candidates {
  const all = listCanaries(facts).filter(
    it => classifyCanary(it) === finding.kind,
  );
  const canary = all.find(it => it.action) ?? all[0];
  const action = chooseAction(canary, finding, facts);
  if (canary.requiredAction === 'retry') {
    return [...afterFailure(finding, facts, action), action];
  }
  const mayGoBack = canary.requiredAction === 'continue' && canary.release;
  return [action, mayGoBack && !facts.external && 'rollBack'];
}

/** Returns what to do instead of repeating a promotion, whose sync would not end an abort. */
export function findCanaryRetry(
  finding: Draft,
  facts: StageFacts,
): ActionKind | undefined {
  const canary = listCanaries(facts).find(it => it.requiredAction === 'retry');
  return canary && chooseAction(canary, finding, facts);
}

function chooseAction(
  canary: StageCanary,
  { freight }: Draft,
  { dryRun }: StageFacts,
): ActionKind {
  const { requiredAction = 'continue', action, isOtherVersion } = canary;
  if (canary.cannotRetry && requiredAction === 'retry') {
    return 'investigate';
  }
  if (isOtherVersion && requiredAction === 'continue') {
    return 'checkCanaryVersion';
  }
  return isStoppable(requiredAction) && dryRun?.findCanaryBlocker(freight)
    ? 'leaveCanary'
    : (action ? CANARY_ADVICE : IN_ARGO_CD)[requiredAction];
}

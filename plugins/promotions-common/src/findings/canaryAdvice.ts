import { listCanaries, StageCanary } from '../execution/releases';
import { ActionKind } from '../model';
import { CanaryAction } from '../model/canary';
import { classifyCanary } from './checks/canaries';
import { Draft } from './Draft';
import { afterFailure, Candidates } from './failureAdvice';
import { StageFacts } from './stageFacts';

/** The advice if Promotions can run an action, and if only Argo CD can. */
const ADVICE: Record<CanaryAction, [ActionKind, ActionKind]> = {
  continue: ['continueCanary', 'continueInArgoCd'],
  retry: ['retryCanary', 'retryInArgoCd'],
  finish: ['finishRollback', 'finishInArgoCd'],
};

export function forCanary(finding: Draft, facts: StageFacts): Candidates {
  const all = listCanaries(facts).filter(
    it => classifyCanary(it) === finding.kind,
  );
  const canary = all.find(it => it.action) ?? all[0];
  const action = chooseAction(canary, facts);
  if (canary.awaits === 'retry') {
    return [...afterFailure(finding, facts, action), action];
  }
  const mayGoBack = canary.awaits === 'continue' && canary.release;
  return [action, mayGoBack && !facts.external && 'rollBack'];
}

/** Returns what to do instead of repeating a promotion, whose sync would not end an abort. */
export function findCanaryRetry(facts: StageFacts): ActionKind | undefined {
  const canary = listCanaries(facts).find(it => it.awaits === 'retry');
  return canary && chooseAction(canary, facts);
}

function chooseAction(
  { awaits = 'continue', action }: StageCanary,
  { dryRun }: StageFacts,
): ActionKind {
  return awaits !== 'finish' && dryRun?.findCanaryBlocker()
    ? 'leaveCanary'
    : ADVICE[awaits][action ? 0 : 1];
}

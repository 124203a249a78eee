import type { BoardStage } from '../../api';
import { Requirement } from '../../model';
import { entityName, formatList, instantName } from '../../lib/sentences';
import { needsOverride } from '../../rules/decision';
import { RootCause } from './rootCauses';
import { withCause } from './situations';
import { isSetupProblem } from '../../rules/gates/setup';

/** Describes a cause and its fix, for clients that have no texts of their own. */
export function describeCause(
  { kind, stage: name, message, condition }: RootCause,
  stage: BoardStage,
  version: string,
): { summary: string; action: string } {
  const withMessage = (status: string) => withCause(status, message);
  switch (kind) {
    case 'unhealthy':
      return {
        summary: withMessage(`${name} is unhealthy`),
        action: `Fix the ${
          condition?.type
        } check of ${name}, or release a fixed version. ${
          stage.run?.state === 'Failed'
            ? `Then verify ${name} again.`
            : 'The stage recovers when the check passes.'
        }`,
      };
    case 'failed':
      return {
        summary: withMessage(`${version} failed in ${name}`),
        action: `Read the log and fix the problem. Then promote ${version} to ${name} again.`,
      };
    case 'rolledBack':
      return {
        summary: withMessage(`${version} was rolled back in ${name}`),
        action: `Release a fixed version, or promote ${version} to ${name} again.`,
      };
    case 'blocked':
      return {
        summary: withMessage(`${version} is waiting in ${name}`),
        action: `Resolve the open requirements of ${name}.`,
      };
    case 'paused':
      return {
        summary: withMessage(`Automation is paused in ${name}`),
        action: `Resume automation in ${name}, or promote ${version} to it.`,
      };
    case 'notPromoted':
      return {
        summary: `${version} has not been promoted to ${name} yet.`,
        action: promoteAction(stage, version),
      };
    default:
      return {
        summary: withMessage(`${version} is in progress in ${name}`),
        action: `Wait until ${name} has finished.`,
      };
  }
}

export function promoteAction(stage: BoardStage, version: string): string {
  if (stage.controlFlow) {
    return `Wait. Versions pass through ${stage.name} automatically.`;
  }
  return stage.permissions.promote
    ? `Promote ${version} to ${stage.name}.`
    : `Ask a user with permission to promote ${version} to ${stage.name}.`;
}

/** Names who can start a requested rollback that only an override can start. */
export function overrideAction(stage: BoardStage): string | undefined {
  const { rollback, permissions, contacts } = stage;
  if (!rollback || !needsOverride(rollback)) {
    return undefined;
  }
  const who =
    formatList((contacts?.override ?? []).map(entityName), 'or') ||
    'a user with the permission promotions.gate.override';
  return permissions.override
    ? 'Override the requirement on the Approvals page, or abort the rollback.'
    : `Ask ${who} to override the requirement, or abort the rollback.`;
}

/** Like {@link requirementAction}, for a version whose promotion is requested. */
export function requestAction(requirement: Requirement, stage: string): string {
  const { id, kind, status, until } = requirement;
  if (kind === 'approval' && status === 'Waiting') {
    return 'An approver can decide on the Approvals page. The request then starts automatically.';
  }
  return until || kind === 'approval' || kind === 'rejected'
    ? requirementAction(requirement, stage)
    : `The request starts automatically once the requirement ${id} of ${stage} is met.`;
}

export const FIX_SETUP = 'Fix the setup. It is checked again within a minute.';

/** The fix for an open requirement that has no cause in another stage. */
export function requirementAction(
  requirement: Requirement,
  stage: string,
): string {
  const { id, kind, status, until, approval } = requirement;
  if (isSetupProblem(requirement)) {
    return FIX_SETUP;
  }
  if (approval?.unattainable) {
    return `The requirement ${id} of ${stage} needs more approvers, a requester who is not one of them, or an override.`;
  }
  if (kind === 'approval') {
    return status === 'Unmet'
      ? `Resolve the rejection under the requirement ${id} of ${stage}.`
      : `Request approval for the requirement ${id} of ${stage}.`;
  }
  if (kind === 'rejected') {
    return 'Withdraw the rejection, or release another version.';
  }
  if (status === 'Unmet') {
    return `Meet the requirement ${id} of ${stage}, or release another version.`;
  }
  return until
    ? `Wait until ${instantName(until)}.`
    : `Wait until the requirement ${id} of ${stage} is met.`;
}

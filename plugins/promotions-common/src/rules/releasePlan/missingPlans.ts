import { withRejectionsBound } from './rejections';
import { isStepApprovalId } from '../decision/stepApprovals';
import { Approval, PipelineSnapshot } from '../../model';
import { PlanBound, planFor, withPlan } from './binding';
import { withRequestsBound } from './requests';

/** Matches no plan: the stage did not exist when the approval was bound. */
const NO_PLAN = 'none';

/**
 * Binds the approvals, overrides and requests that were stored
 * without a plan to the current one, and its rejections to their environments.
 */
export function withMissingPlans<S extends PipelineSnapshot>(snapshot: S): S {
  return withRequestsBound(withRejectionsBound(withApprovalsBound(snapshot)));
}

function withApprovalsBound<S extends PipelineSnapshot>(snapshot: S): S {
  const { approvals, overrides } = snapshot;
  if (!approvals.some(needsPlan) && !overrides.some(hasNoPlan)) {
    return snapshot;
  }
  let next = snapshot;
  const bind = <T extends PlanBound>(unbound: T): T => {
    const plan = planFor(snapshot, unbound);
    next = plan ? withPlan(next, plan) : next;
    return { ...unbound, plan: plan?.digest ?? NO_PLAN };
  };
  const bound = {
    approvals: approvals.map(item => (needsPlan(item) ? bind(item) : item)),
    overrides: overrides.map(item => (hasNoPlan(item) ? bind(item) : item)),
  };
  return { ...next, ...bound };
}

function hasNoPlan({ plan }: PlanBound): boolean {
  return plan === undefined;
}

/**
 * Whether an approval still has to be bound to a plan. Rejections apply to every plan, and the
 * plan of a running step cannot change, so neither is ever bound.
 */
function needsPlan(approval: Approval): boolean {
  return (
    hasNoPlan(approval) &&
    approval.decision === 'approve' &&
    !isStepApprovalId(approval.gate)
  );
}

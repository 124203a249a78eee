import {
  Approval,
  Hold,
  Override,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  CheckAnswer,
  PipelineSnapshot,
  compareInstants,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { put } from './lists';

/* Keyed state. A new entry replaces the previous one with the same key. */

export function checkKey(
  check: Pick<CheckAnswer, 'stage' | 'freight' | 'gate'>,
): string {
  return JSON.stringify([check.stage, check.freight, check.gate]);
}

export type HoldKey = Pick<Hold, 'stage' | 'origin'>;

function holdKey({ stage, origin }: HoldKey): string {
  return JSON.stringify([stage, origin]);
}

/**
 * Identifies one user's decision at one gate, for one freight and one stage.
 */
export type ApprovalKey = Pick<Approval, 'stage' | 'freight' | 'gate' | 'by'>;

function approvalKey(approval: ApprovalKey): string {
  const { stage, freight, gate, by } = approval;
  return JSON.stringify([stage, freight, gate, by]);
}

/** Adds or replaces holds. */
export function withHolds<S extends PipelineSnapshot>(
  snapshot: S,
  holds: readonly Hold[],
): S {
  return { ...snapshot, holds: put(snapshot.holds, holds, holdKey) };
}

export function withoutHold<S extends PipelineSnapshot>(
  snapshot: S,
  lifted: HoldKey,
): S {
  const key = holdKey(lifted);
  const holds = snapshot.holds.filter(hold => holdKey(hold) !== key);
  return { ...snapshot, holds };
}

/** Adds an approval, replacing the user's earlier decision at the gate. */
export function withApproval<S extends PipelineSnapshot>(
  snapshot: S,
  approval: Approval,
): S {
  return {
    ...snapshot,
    approvals: put(snapshot.approvals, [approval], approvalKey),
  };
}

export function withoutApproval<S extends PipelineSnapshot>(
  snapshot: S,
  withdrawn: ApprovalKey,
): S {
  const key = approvalKey(withdrawn);
  return {
    ...snapshot,
    approvals: snapshot.approvals.filter(
      approval => approvalKey(approval) !== key,
    ),
  };
}

/** Adds overrides. */
export function withOverrides<S extends PipelineSnapshot>(
  snapshot: S,
  overrides: readonly Override[],
): S {
  return { ...snapshot, overrides: [...snapshot.overrides, ...overrides] };
}

export function withoutOverride<S extends PipelineSnapshot>(
  snapshot: S,
  revoked: string,
): S {
  const overrides = snapshot.overrides.filter(({ id }) => id !== revoked);
  return { ...snapshot, overrides };
}

/** Adds or replaces the results of `check` gates. */
export function withChecks<S extends PipelineSnapshot>(
  snapshot: S,
  checks: readonly CheckAnswer[],
): S {
  return { ...snapshot, checks: put(snapshot.checks, checks, checkKey) };
}

/**
 * Applies target reports, ignoring those older than the stored state. For equal
 * timestamps, the later report wins.
 */
export function withTargets<S extends PipelineSnapshot>(
  snapshot: S,
  targets: readonly TargetState[],
): S {
  if (targets.length === 0) {
    return snapshot;
  }
  const keyOf = ({ stage, target }: TargetState) =>
    JSON.stringify([stage, target]);
  const byKey = new Map(snapshot.targets.map(state => [keyOf(state), state]));
  for (const state of targets) {
    const before = byKey.get(keyOf(state));
    if (!before || compareInstants(before.at, state.at) <= 0) {
      byKey.set(keyOf(state), state);
    }
  }
  return { ...snapshot, targets: [...byKey.values()] };
}

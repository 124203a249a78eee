import {
  Decision,
  Promotion,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  canOverride,
  isOpen,
  needsOverride,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { jointRequirements } from './freightSets';

/**
 * The requirements of a decision that are not met, split by whether they can be
 * overridden.
 */
export interface OverrideOptions {
  /** Gates and freezes that are unmet or not evaluated. */
  choices: Requirement[];
  /** Unmet requirements that cannot be overridden. */
  availability: Requirement[];
}

/** @param only - for a running promotion, the gates that block its merge */
export function overrideOptions(
  decision: Decision,
  only?: Array<{ gate: string }>,
): OverrideOptions {
  const open = jointRequirements(decision)
    .filter(({ status }) => status !== 'Met' && status !== 'Overridden')
    .filter(({ id }) => only?.some(({ gate }) => gate === id) ?? true);
  return {
    choices: open.filter(canOverride),
    availability: open.filter(it => !canOverride(it)),
  };
}

/**
 * Fills in unevaluated requirements from a preview, which evaluated further
 * because it treated the overridden ones as met.
 */
export function withPreview(decision: Decision, preview: Decision): Decision {
  return {
    ...decision,
    requirements: jointRequirements(decision).map(requirement => {
      const found = jointRequirements(preview).find(
        ({ id }) => id === requirement.id,
      );
      return requirement.status === 'NotEvaluated' && found && isOpen(found)
        ? found
        : requirement;
    }),
  };
}

/**
 * Whether there are gates to override and doing so would unblock the freight.
 */
export function canBreakGlass(decision: Decision): boolean {
  const { choices, availability } = overrideOptions(decision);
  return availability.length === 0 && choices.some(isOpen);
}

/**
 * Whether a user has to act before the freight can be promoted. Locks, checks
 * and upstream stages can resolve on their own.
 */
export function requiresAction(decision: Decision): boolean {
  return jointRequirements(decision)
    .filter(isOpen)
    .some(
      ({ kind, until }) =>
        kind === 'approval' ||
        kind === 'rejected' ||
        (kind === 'freeze' && until === undefined),
    );
}

/** Whether a recovery can be neither started nor requested. */
export function isDeadEnd(decision: Decision): boolean {
  return decision.verdict === 'Blocked' && !needsOverride(decision);
}

const REQUEST_OVERRIDE_MS = 24 * 60 * 60_000;

/** Limits an override to a request, which may still wait for approvals. */
export function scopeOfRequest({ id }: Promotion) {
  const expiresAt = new Date(Date.now() + REQUEST_OVERRIDE_MS).toISOString();
  return { promotionId: id, expiresAt };
}

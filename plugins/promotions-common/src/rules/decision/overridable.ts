import { Decision, Requirement, RequirementKind } from '../../model';
import { memberDecisions } from '../memberDecisions';

/** The built-in requirements, which cannot be overridden. */
export const AVAILABILITY_KINDS: readonly RequirementKind[] = [
  'origin',
  'rejected',
  'upstream',
  'soak',
];

/**
 * Returns the open requirements that only an override lifts soon. Empty if
 * approvers can help instead, or if an override would not be enough.
 */
export function requirementsToOverride(decision: Decision): Requirement[] {
  const open = memberDecisions(decision)
    .flatMap(({ requirements }) => requirements)
    .filter(({ status }) => status === 'Waiting' || status === 'Unmet');
  const blocking = open.filter(
    ({ kind, status, approval }) =>
      status === 'Unmet' ||
      kind === 'freeze' ||
      kind === 'window' ||
      approval?.unattainable,
  );
  return open.some(({ kind }) => AVAILABILITY_KINDS.includes(kind))
    ? []
    : [...new Map(blocking.map(item => [item.id, item])).values()];
}

export function needsOverride(decision: Decision): boolean {
  return requirementsToOverride(decision).length > 0;
}

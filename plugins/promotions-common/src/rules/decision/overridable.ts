import { Decision, Requirement, RequirementKind } from '../../model';
import { isAccessProblem } from '../gates/access';
import { memberDecisions } from '../memberDecisions';

/** The requirements that say whether freight is available to a stage. */
const AVAILABILITY_KINDS: readonly RequirementKind[] = [
  'origin',
  'rejected',
  'upstream',
  'soak',
];

export function canOverride(requirement: Requirement): boolean {
  return (
    !AVAILABILITY_KINDS.includes(requirement.kind) &&
    !isAccessProblem(requirement)
  );
}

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
  return open.every(canOverride)
    ? [...new Map(blocking.map(item => [item.id, item])).values()]
    : [];
}

export function needsOverride(decision: Decision): boolean {
  return requirementsToOverride(decision).length > 0;
}

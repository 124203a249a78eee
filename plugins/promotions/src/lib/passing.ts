import {
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { jointRequirements } from './together';

const AVAILABILITY: ReadonlySet<Requirement['kind']> = new Set([
  'origin',
  'rejected',
  'upstream',
  'soak',
]);

/** What breaking glass can do about a decision, and what it cannot. */
export interface Passing {
  /** Gates and freezes that are not met, or have not been asked yet. */
  choices: Requirement[];
  /** What is not met of the availability, which nothing of this passes. */
  availability: Requirement[];
}

export function passingOf(decision: Decision): Passing {
  const open = jointRequirements(decision).filter(
    ({ status }) => status !== 'Met' && status !== 'Overridden',
  );
  return {
    choices: open.filter(({ kind }) => !AVAILABILITY.has(kind)),
    availability: open.filter(({ kind }) => AVAILABILITY.has(kind)),
  };
}

/**
 * A refusal has asked further than a decision, as it took what the person wants
 * to pass over for met. What it found there counts until that is asked.
 */
export function withRefusal(decision: Decision, refusal: Decision): Decision {
  return {
    ...decision,
    requirements: jointRequirements(decision).map(requirement => {
      const found = jointRequirements(refusal).find(
        ({ id }) => id === requirement.id,
      );
      return requirement.status === 'NotEvaluated' && found && isOpen(found)
        ? found
        : requirement;
    }),
  };
}

/** There is something to pass over, and it would help. */
export function canBreakGlass(decision: Decision): boolean {
  const { choices, availability } = passingOf(decision);
  return availability.length === 0 && choices.some(isOpen);
}

/** Stands in the way now; what was not asked yet may turn out to be met. */
export function isOpen({ status }: Requirement): boolean {
  return status === 'Unmet' || status === 'Waiting';
}

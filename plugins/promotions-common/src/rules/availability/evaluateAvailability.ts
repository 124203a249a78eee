import { FreightWithStatus, Requirement, Stage } from '../../model';
import { toInstant } from '../../lib/time/instant';
import { assessAvailability } from './assess';
import { availabilityRequirements } from './requirements';

/** Whether freight is available to a stage, and why. */
export interface Availability {
  /**
   * The applicable requirements, in the order `origin`, `rejected`, `upstream`,
   * `soak`.
   */
  requirements: Requirement[];
  /** True if every requirement is met or overridden by a clearing. */
  available: boolean;
  /**
   * ISO 8601 time at which waiting makes it available. Null if it is available
   * already, or if waiting is not enough.
   */
  availableAt: string | null;
  /**
   * ISO 8601 time at which it became available, no earlier than the withdrawal
   * of the last rejection. Null if it is not available.
   */
  availableSince: string | null;
}

/**
 * Evaluates whether freight is available to a stage. The stage must request its
 * origin, and the freight must not be rejected. It must also be cleared, or
 * verified and soaked in enough upstream stages.
 *
 * @param options - The stage, the freight with its status, and the time of
 * evaluation.
 */
export function evaluateAvailability(options: {
  stage: Stage;
  freight: FreightWithStatus;
  now: Date;
}): Availability {
  const { stage, freight } = options;
  const now = options.now.getTime();
  const facts = assessAvailability(stage, freight, now);
  const { available, availableFrom, soak } = facts;
  return {
    requirements: availabilityRequirements(stage, freight, facts, now),
    available,
    availableAt:
      !available && soak && soak.enoughAt !== Infinity
        ? toInstant(soak.enoughAt)
        : null,
    availableSince: available ? toInstant(Math.min(availableFrom, now)) : null,
  };
}

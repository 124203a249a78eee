import { RequirementKind } from './decision';

interface RequirementTraits {
  /**
   * What the requirement checks, which decides whether it applies to a rollback.
   *
   * - `readiness`: whether the version has proved itself elsewhere. A version that the stage has verified is exempt.
   * - `anything`: such a version is exempt from the document's requirement, but not from a policy's.
   * - `permission`: whether the stage may change now, or take the version at all. No version is exempt.
   */
  checks: 'readiness' | 'anything' | 'permission';
  /** Set if its `who` lists stages in which the version's own state is the cause. */
  waitsForStages?: true;
}

/** Has every kind, so that a new one cannot be forgotten. */
export const REQUIREMENT_TRAITS: Record<RequirementKind, RequirementTraits> = {
  origin: { checks: 'permission' },
  rejected: { checks: 'permission' },
  upstream: { checks: 'permission', waitsForStages: true },
  soak: { checks: 'permission', waitsForStages: true },
  freeze: { checks: 'permission' },
  approval: { checks: 'permission' },
  window: { checks: 'permission' },
  lock: { checks: 'permission' },
  check: { checks: 'anything' },
  expression: { checks: 'anything' },
  condition: { checks: 'readiness' },
  dependency: { checks: 'readiness' },
  noUpstreamFailure: { checks: 'readiness', waitsForStages: true },
  verifiedIn: { checks: 'readiness' },
  wait: { checks: 'readiness' },
};

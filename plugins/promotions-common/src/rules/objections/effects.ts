/** What is known against a version in a stage, most serious first. */
export type ObjectionKind =
  | 'rejected'
  | 'withdrawn'
  | 'rolledBackHere'
  | 'rolledBack'
  | 'rolledBackArtifact'
  | 'failedUpstream'
  | 'loweredUpstream'
  | 'baseline';

/** `force` is a warning that a script must acknowledge. */
type UserEffect = 'no' | 'force' | 'warn' | 'yes';

export interface Effects {
  /** The Promote button, and the arrow of the matrix. */
  suggest: 'no' | 'warn';
  bulk: 'no' | 'warn';
  /** `no` passes over the version. `manual` leaves it to a user, and says so. */
  policy: 'no' | 'manual' | 'yes';
  promote: UserEffect;
  rollBack: UserEffect | 'forceIfMissing';
  /** Whether Roll back offers it. With `lastResort`, only if there is no other. */
  wayBack: 'no' | 'lastResort' | 'yes';
  /**
   * `skip` tries an earlier version. `no` notifies the owners instead, because
   * that would take the stage further back than its failure justifies.
   */
  autoRollback: 'skip' | 'no' | 'yes';
  /** Which promotions it stops, if it arises between their request and their landing. */
  stops:
    | 'all'
    | 'started'
    | 'allButUserRollbacks'
    | 'allButRollbacks'
    | 'automatic'
    | 'none';
}

const ROLLED_BACK = {
  suggest: 'no',
  bulk: 'no',
  policy: 'no',
  promote: 'force',
  rollBack: 'warn',
  stops: 'allButUserRollbacks',
} as const;

/** The effect of each kind of objection on each use of a version. */
export const EFFECTS: Record<ObjectionKind, Effects> = {
  rejected: {
    suggest: 'no',
    bulk: 'no',
    policy: 'no',
    promote: 'no',
    rollBack: 'no',
    wayBack: 'no',
    autoRollback: 'skip',
    // A pending request is not aborted. It cannot start, but continues if the rejection is
    // withdrawn.
    stops: 'started',
  },
  withdrawn: {
    suggest: 'no',
    bulk: 'no',
    policy: 'no',
    promote: 'force',
    rollBack: 'forceIfMissing',
    wayBack: 'no',
    autoRollback: 'no',
    stops: 'all',
  },
  rolledBackHere: { ...ROLLED_BACK, wayBack: 'no', autoRollback: 'skip' },
  rolledBack: { ...ROLLED_BACK, wayBack: 'lastResort', autoRollback: 'no' },
  // The version shares an artifact with a rolled-back one, but its other artifacts may fix the
  // problem, so the effects are milder.
  rolledBackArtifact: {
    ...ROLLED_BACK,
    suggest: 'warn',
    policy: 'manual',
    wayBack: 'lastResort',
    autoRollback: 'yes',
    stops: 'allButRollbacks',
  },
  failedUpstream: {
    suggest: 'warn',
    bulk: 'warn',
    policy: 'manual',
    promote: 'warn',
    rollBack: 'warn',
    wayBack: 'lastResort',
    autoRollback: 'yes',
    stops: 'automatic',
  },
  // Nobody has judged the version, so only automation waits.
  loweredUpstream: {
    suggest: 'warn',
    bulk: 'warn',
    policy: 'manual',
    promote: 'yes',
    rollBack: 'yes',
    wayBack: 'yes',
    autoRollback: 'yes',
    stops: 'automatic',
  },
  baseline: {
    suggest: 'no',
    bulk: 'no',
    policy: 'no',
    promote: 'yes',
    rollBack: 'yes',
    wayBack: 'yes',
    // A policy returns only to a version that the stage has verified.
    autoRollback: 'yes',
    stops: 'none',
  },
};

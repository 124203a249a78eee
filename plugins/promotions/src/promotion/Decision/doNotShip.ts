import {
  BoardStage,
  FreightWithStatus,
  MemberDecision,
} from '@promotions/backstage-plugin-promotions-common';
import {
  kindOfWarning,
  Objection,
  objectionsInStatus,
  Warning,
} from '@promotions/backstage-plugin-promotions-common/pages';

/** The text that names a version that should not ship, by reason. */
const DO_NOT_SHIP = {
  rejected: 'doNotShip.rejected',
  withdrawn: 'freight.withdrawnWarning',
  retracted: 'doNotShip.retracted',
  rolledBack: 'rolledBack.warning',
  reintroduces: 'doNotShip.reintroduces',
  failedUpstream: 'doNotShip.failedUpstream',
  failed: 'doNotShip.failed',
} as const;

export interface ReasonNotToShip {
  kind: keyof typeof DO_NOT_SHIP;
  cause?: string;
  /** The stages that rolled it back, if there is no `cause`. */
  stages?: string[];
  /** Whether those rollbacks had no effect. */
  isAttempt?: boolean;
  /** The warning that gives the cause instead. */
  warning?: Warning;
}

/** Returns the main reason among the warnings of a decision, which has some. */
export function strongestWarning(warnings: Warning[]): ReasonNotToShip {
  const warning = warnings.find(it => !it.ineffective) ?? warnings[0];
  const isArtifact = kindOfWarning(warning) === 'rolledBackArtifact';
  const kind = warning.retracted ? 'retracted' : warning.kind;
  return {
    kind: isArtifact ? 'reintroduces' : kind,
    warning,
    isAttempt: warning.ineffective,
  };
}

/** Returns the key of the title for a reason. */
export function reasonTitle({ kind, isAttempt }: ReasonNotToShip) {
  return isAttempt ? 'doNotShip.attempted' : DO_NOT_SHIP[kind];
}

/** Returns the strongest reason not to ship a version to a stage. */
export function reasonNotToShip(
  { name, failures = [], current, serving }: BoardStage,
  freight: FreightWithStatus,
  decision?: MemberDecision,
): ReasonNotToShip | undefined {
  // The findings of the stage already report what its own version did there.
  const isOwn =
    serving?.freight.includes(freight.id) ||
    serving?.given.freight.includes(freight.id) ||
    current.some(entry => entry.freight === freight.id);
  const hasFailed = !isOwn && failures.some(it => it.freight === freight.id);
  const reason = decision
    ? fromDecision(decision)
    : fromObjections(
        objectionsInStatus({ name }, freight).filter(
          ({ kind }) => !isOwn || kind !== 'rolledBackHere',
        ),
      );
  return reason ?? (hasFailed ? { kind: 'failed' } : undefined);
}

function fromDecision({
  requirements,
  warnings = [],
}: MemberDecision): ReasonNotToShip | undefined {
  const rejection = requirements.find(
    ({ kind, status }) => kind === 'rejected' && status === 'Unmet',
  );
  if (rejection) {
    const { reason }: { reason?: string } = { ...rejection.details };
    return { kind: 'rejected', cause: reason };
  }
  return warnings.length > 0 ? strongestWarning(warnings) : undefined;
}

function fromObjections(objections: Objection[]): ReasonNotToShip | undefined {
  const first = objections.at(0);
  if (first?.kind === 'rejected' || first?.kind === 'withdrawn') {
    const kind = first.retractedBy ? 'retracted' : first.kind;
    return { kind, cause: first.reason };
  }
  const effective = objections.filter(it => !it.rollback?.ineffective);
  const isAttempt = effective.length === 0;
  const stages = (isAttempt ? objections : effective).map(it => it.stage!);
  return first && { kind: 'rolledBack', stages, isAttempt };
}

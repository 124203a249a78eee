import {
  BoardStage,
  FreightWithStatus,
  MemberDecision,
} from '@promotions/backstage-plugin-promotions-common';
import { objectionsInStatus } from '@promotions/backstage-plugin-promotions-common/engine';

/** The text that names a version that should not ship, by reason. */
const DO_NOT_SHIP = {
  rejected: 'doNotShip.rejected',
  withdrawn: 'freight.withdrawnWarning',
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
}

/** Returns the main reason among the warnings of a decision, which has some. */
export function strongestWarning(
  warnings: NonNullable<MemberDecision['warnings']>,
): ReasonNotToShip {
  const { kind, message, ineffective, artifacts } =
    warnings.find(it => !it.ineffective) ?? warnings[0];
  return {
    kind: artifacts ? 'reintroduces' : kind,
    cause: message,
    isAttempt: ineffective,
  };
}

/** Returns the key of the title for a reason. */
export function reasonTitle({ kind, isAttempt }: ReasonNotToShip) {
  return isAttempt ? 'doNotShip.attempted' : DO_NOT_SHIP[kind];
}

/**
 * Returns the strongest reason not to ship a version to a stage.
 *
 * @param decision - Adds pending rollbacks, and rejections of the same artifacts.
 */
export function reasonNotToShip(
  { name, failures = [], current, actual }: BoardStage,
  freight: FreightWithStatus,
  decision?: MemberDecision,
): ReasonNotToShip | undefined {
  const { requirements = [], warnings = [] } = decision ?? {};
  const unmet = requirements.find(
    ({ kind, status }) => kind === 'rejected' && status === 'Unmet',
  );
  // The findings of the stage already report what its own version did there.
  const isOwn =
    actual?.freight.includes(freight.id) ||
    current.some(entry => entry.freight === freight.id);
  const objections = objectionsInStatus({ name }, freight).filter(
    ({ kind }) => !isOwn || kind !== 'rolledBackHere',
  );
  const first = objections.at(0);
  if (unmet && first?.kind !== 'rejected') {
    const { reason }: { reason?: string } = { ...unmet.details };
    return { kind: 'rejected', cause: reason };
  }
  if (first?.kind === 'rejected' || first?.kind === 'withdrawn') {
    return { kind: first.kind, cause: first.reason };
  }
  if (warnings.length > 0) {
    return strongestWarning(warnings);
  }
  const effective = objections.filter(it => !it.rollback?.ineffective);
  const isAttempt = effective.length === 0;
  const stages = (isAttempt ? objections : effective).map(it => it.stage!);
  if (stages.length > 0) {
    return { kind: 'rolledBack', stages, isAttempt };
  }
  return !isOwn && failures.some(it => it.freight === freight.id)
    ? { kind: 'failed' }
    : undefined;
}

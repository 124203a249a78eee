import { compareFreight, isReturn } from '../../versions';
import { GateResult } from '../gates/GateRule';
import { FreightWithStatus, PipelineSnapshot, Stage } from '../../model';
import { own } from '../../lib/own';
import { SnapshotIndex, snapshotIndex } from '../lookup/SnapshotIndex';
import { RuledGate, waived } from './stageGates';
import { baselineIn } from '../baseline';
import { isSuspect } from '../objections';
import { hasRunIn } from '../goingBack';
import { REQUIREMENT_TRAITS } from '../../model/gates';

const WAIVED: GateResult = Object.freeze({
  status: 'Met',
  message: 'Not required: this stage has already verified the version.',
});

const WAIVED_FOR_BASELINE: GateResult = Object.freeze({
  status: 'Met',
  message: 'Not required: this stage has already had the version.',
});

const WAIVED_ACCESS: GateResult = Object.freeze({
  status: 'Met',
  message: 'Not required: this stage has already had the version.',
  details: { access: true },
});

/**
 * How freight would enter a stage, which decides the gates that it is exempt from.
 *
 * - `forward`: a normal promotion, with no exemptions.
 * - `back`: a return to freight that the stage verified in its present environment.
 * - `moved`: a return to freight that the stage verified in another environment, or that only
 *   another tool deployed.
 * - `baseline`: a return to the stage's baseline.
 *
 * The gates of policies still apply to the last two. The document's editor can move a stage and
 * chooses the fields that a baseline is read from, and could otherwise bypass those gates.
 */
export type Direction = 'forward' | 'back' | 'moved' | 'baseline';

/**
 * Whether promoting the freight is a rollback unless the request says
 * otherwise. See `isReturn`.
 */
export function returnsTo(
  snapshot: PipelineSnapshot,
  stage: string,
  freight: FreightWithStatus,
): boolean {
  const index = snapshotIndex(snapshot);
  const stay = snapshot.current.find(
    entry => entry.stage === stage && entry.origin === freight.origin,
  );
  const current = stay && index.freight(stay.freight);
  const hasRun = hasRunIn(snapshot, stage, freight);
  return current ? isReturn({ freight, current, stay, hasRun }) : false;
}

/**
 * Classifies how the freight would enter the stage. It is `forward` unless it is the baseline,
 * or the stage has verified it. Verified freight is `forward` too if it is older but promoting
 * it is not a rollback, or if it is newer and has an objection, such as a rollback.
 */
export function directionOf(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): Direction {
  const currentId = index.current(stage.name, freight.origin);
  const verified = own(freight.status.verifiedIn, stage.name);
  const current = currentId && verified && index.freight(currentId);
  if (!current) {
    return baselineIn(stage, freight) ? 'baseline' : 'forward';
  }
  const order = compareFreight(freight, current);
  if (
    (order > 0 && !returnsTo(index.snapshot, stage.name, freight)) ||
    (order < 0 && isSuspect('suggest', index.snapshot, stage, freight))
  ) {
    return 'forward';
  }
  return verified.environment === stage.environment && !verified.external
    ? 'back'
    : 'moved';
}

/**
 * Returns the gate as it applies in that direction.
 *
 * @param isRollback - see {@link returnsTo}. Only access problems depend on it.
 */
export function gateFor(
  direction: Direction,
  gate: RuledGate,
  isRollback = false,
): RuledGate {
  if (gate.accessProblem) {
    const { cause, stopsRollback } = gate.accessProblem;
    // Promoting the current version again undoes a failed promotion, so it counts as going
    // back. The exception is a stage with a new destination, where it would be the first
    // release.
    const goesBack =
      isRollback || (direction !== 'forward' && cause !== 'destination');
    return goesBack && !stopsRollback ? waived(gate, WAIVED_ACCESS) : gate;
  }
  const { checks } = REQUIREMENT_TRAITS[gate.kind];
  const isWaived =
    gate.policy === undefined
      ? direction !== 'forward' && checks !== 'permission'
      : direction === 'back' && checks === 'readiness';
  const result = direction === 'baseline' ? WAIVED_FOR_BASELINE : WAIVED;
  return isWaived ? waived(gate, result) : gate;
}

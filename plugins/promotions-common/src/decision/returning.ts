import { compareFreight } from '../freight';
import { GateResult } from '../gates/GateRule';
import { FreightWithStatus, RequirementKind, Stage } from '../model';
import { own } from '../support/own';
import { SnapshotIndex } from './SnapshotIndex';
import { RuledGate } from './stageGates';

/** Gates that check whether a version has proved itself elsewhere. */
const READINESS: RequirementKind[] = [
  'condition',
  'dependency',
  'noUpstreamFailure',
  'verifiedIn',
  'wait',
];

/**
 * These can check anything, so the ones from policies also apply to rollbacks.
 */
const FREE_FORM: RequirementKind[] = ['check', 'expression'];

const WAIVED: GateResult = Object.freeze({
  status: 'Met',
  message: 'Not required: this stage has already verified the version.',
});

/**
 * How freight would enter a stage. `moved` is a return to freight that the stage
 * verified outside its present environment: the document's editor can move a
 * stage, and must not escape the policies of where it goes.
 */
export type Direction = 'forward' | 'back' | 'moved';

/** Going forward to freight that was rolled back is no return. */
export function directionOf(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): Direction {
  const currentId = index.current(stage.name, freight.origin);
  const verified = own(freight.status.verifiedIn, stage.name);
  const current = currentId && verified && index.freight(currentId);
  if (
    !current ||
    (compareFreight(current, freight) > 0 && index.isSuspect(freight))
  ) {
    return 'forward';
  }
  return verified.environment === stage.environment ? 'back' : 'moved';
}

/** Returns the gate as it applies in that direction. */
export function gateFor(direction: Direction, gate: RuledGate): RuledGate {
  const isWaived =
    gate.policy === undefined
      ? direction !== 'forward' &&
        [...READINESS, ...FREE_FORM].includes(gate.kind)
      : direction === 'back' && READINESS.includes(gate.kind);
  return isWaived
    ? {
        ...gate,
        sameForAllFreight: true,
        evaluate: () => WAIVED,
        probe: undefined,
      }
    : gate;
}

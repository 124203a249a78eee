import { compareFreight } from '../freight';
import { GateAnswer } from '../gates/GateRule';
import { FreightWithStatus, RequirementKind, Stage } from '../model';
import { SnapshotIndex } from './SnapshotIndex';
import { RuledGate } from './stageGates';

/** Gates that ask whether a version has proved itself elsewhere. */
const READINESS: RequirementKind[] = [
  'condition',
  'dependency',
  'noUpstreamFailure',
  'verifiedIn',
  'wait',
];

/** They can ask anything, so an administrator's apply to a rollback too. */
const FREE_FORM: RequirementKind[] = ['check', 'expression'];

const WAIVED: GateAnswer = Object.freeze({
  status: 'Met',
  message: 'Not required: this stage has already verified the version.',
});

/**
 * Whether the stage would return to freight that it has verified itself. Going
 * forward to freight that was rolled back is no return. A verification in
 * another environment does not count: the document's editor can move a stage,
 * and must not escape the gates of where it goes.
 */
export function isReturn(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): boolean {
  const currentId = index.current(stage.name, freight.origin);
  if (!currentId || !Object.hasOwn(freight.status.verifiedIn, stage.name)) {
    return false;
  }
  const current = index.freight(currentId);
  const { environment = stage.environment } =
    freight.status.verifiedIn[stage.name];
  return (
    current !== undefined &&
    (compareFreight(current, freight) <= 0 || !index.isSuspect(freight)) &&
    environment === stage.environment
  );
}

/** Returns the gate as it applies to a return. */
export function onReturn(gate: RuledGate): RuledGate {
  const isWaived =
    READINESS.includes(gate.kind) ||
    (FREE_FORM.includes(gate.kind) && gate.policy === undefined);
  return isWaived
    ? {
        ...gate,
        sameForAllFreight: true,
        evaluate: () => WAIVED,
        probe: undefined,
      }
    : gate;
}

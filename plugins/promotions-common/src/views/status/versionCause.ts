import type { BoardStage } from '../../api';
import { Draft, draft } from '../../findings/Draft';
import { released } from '../../findings/projections';
import { FindingKind, KnownFinding } from '../../model';
import { ExplanationStatus, RootCauseKind } from '../../model/findingTraits';
import { driftedTargets } from '../../rules/desired';
import { rolledBackBy } from '../../versions/rollbackPromotion';
import { compareFreight } from '../../versions';
import { replacedVersion } from '../../serving';
import { factsOnBoard, FindingsBoard, findingsOf } from './boardFindings';
import { completeFinding } from '../../findings/completeFinding';
import { isOpen } from '../../model/decision';

/** The finding that says where one version stands in a stage. */
export interface VersionCause {
  finding: KnownFinding;
  kind: RootCauseKind;
  status?: ExplanationStatus;
}

export function causeFrom(finding: KnownFinding): VersionCause {
  const { cause, status } = released(finding);
  return { finding, kind: cause as RootCauseKind, status };
}

/** Describes a version that is not among the stage's own findings. */
export function versionFinding(
  board: FindingsBoard,
  stage: BoardStage,
  kind: FindingKind,
  fields: Partial<Draft>,
): KnownFinding {
  return completeFinding(draft(kind, fields), factsOnBoard(stage, board));
}

/** Finds an unfinished or unsuccessful release of the freight. */
export function attemptIn(
  board: FindingsBoard,
  stage: BoardStage,
  id: string,
): VersionCause | undefined {
  const { promotion, queue, asks = [] } = stage;
  const [approval] = asks
    .filter(decision => decision.freight === id)
    .flatMap(({ requirements }) => requirements.filter(isOpen));
  if (approval) {
    const cause = { message: approval.message };
    const fields = { freight: [id], cause, requirement: approval };
    return causeFrom(versionFinding(board, stage, 'versionWaiting', fields));
  }
  const about = findingsOf(stage)
    .filter(it => it.freight.includes(id) && !isHarmlessDrift(stage, it, id))
    .filter(it => !queue.some(request => request.id === it.promotionId))
    .map(causeFrom)
    .filter(({ status }) => status);
  const progress = about.filter(({ status }) => status === 'InProgress');
  if (promotion?.freight.includes(id)) {
    return progress.find(({ finding }) => finding.runId === undefined);
  }
  // A pending promotion of the freight is a retry, which hides the earlier failure. If the
  // stage runs that freight now, the failure still applies.
  const isRetried =
    !stage.current.some(({ freight }) => freight === id) &&
    queue.some(({ freight }) => freight.includes(id));
  return isRetried
    ? undefined
    : (about.find(it => !progress.includes(it)) ??
        earlierFailure(board, stage, id) ??
        progress.at(0));
}

/** A target whose later deployment has failed still runs the version. */
function isHarmlessDrift(
  stage: BoardStage,
  { kind }: KnownFinding,
  id: string,
) {
  const drifted = kind === 'drifted' ? driftedTargets(stage) : [];
  return (
    drifted.length > 0 &&
    drifted.every(
      ({ name, report }) =>
        report.expected !== id &&
        stage.serving?.facts.some(
          it => it.target === name && it.given?.freight.includes(id),
        ),
    )
  );
}

/** Finds the failure of a version that has left the stage, or is leaving it. */
export function earlierFailure(
  board: FindingsBoard,
  stage: BoardStage,
  id: string,
): VersionCause | undefined {
  const failure = stage.failures?.find(({ freight }) => freight === id);
  if (!failure) {
    return undefined;
  }
  const kind = ['health', 'rollback'].includes(failure.what)
    ? 'versionRolledBack'
    : 'versionFailed';
  const fields = { freight: [id], cause: { message: failure.message } };
  const cause = causeFrom(versionFinding(board, stage, kind, fields));
  // A version is marked as rolled back as soon as the rollback is requested, while it still
  // runs. If the rollback has not succeeded, report the rollback's own finding.
  const rollback = [stage.promotion, ...stage.queue, stage.lastPromotion].find(
    it => it && it.phase !== 'Succeeded' && rolledBackBy(it).includes(id),
  );
  const unfinished =
    rollback &&
    findingsOf(stage).find(it => it.promotionId === rollback.id && !it.runId);
  return unfinished ? { ...cause, finding: unfinished } : cause;
}

/** Explains why an external stage does not run the freight. No requirement is a cause there. */
export function explainAbsence(
  board: FindingsBoard,
  stage: BoardStage,
  id: string,
  isVerified = false,
): VersionCause {
  const isPassedOver = !isVerified && newerVersionIn(board, stage, id);
  const kind = isPassedOver ? 'versionPassedOver' : 'versionNotDeployed';
  return causeFrom(versionFinding(board, stage, kind, { freight: [id] }));
}

/** Returns the newer version that a promotion of the freight would replace. */
export function newerVersionIn(
  { freight: listed = [], namedFreight = [] }: FindingsBoard,
  stage: BoardStage,
  id: string,
) {
  const known = [...listed, ...namedFreight];
  const freight = known.find(it => it.id === id);
  const given =
    freight && replacedVersion(stage.serving?.given, freight, known);
  return given && compareFreight(given, freight) < 0 ? given : undefined;
}

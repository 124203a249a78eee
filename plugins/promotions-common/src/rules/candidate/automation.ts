import { own } from '../../lib/own';
import { AUTOMATION_PAUSED } from '../../lib/pause';
import {
  Freight,
  FreightWithStatus,
  Hold,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { compareFreight, displayVersion } from '../../versions';
import { isAdoptedIn } from '../baseline';
import { describeSplitImages } from '../decision/splitImages';
import { snapshotIndex } from '../lookup/SnapshotIndex';
import { describeObjection, EFFECTS, objectionsTo } from '../objections';
import { whyOverChangeLimit } from './changeLimit';

/** The fields of a snapshot that pause automatic promotion to every stage. */
const PIPELINE_PAUSES = [
  { field: 'pausedSince', reason: AUTOMATION_PAUSED },
  {
    field: 'unconfirmed',
    reason: 'Automatic promotion is paused until this pipeline is confirmed.',
  },
  {
    field: 'unchecked',
    reason:
      'Automatic promotion is paused while this pipeline is compared with others. No action is required.',
  },
] as const;

/** Whether a policy promotes to the stage, even if automation is paused now. */
export function hasAutoPromotion(
  snapshot: Pick<PipelineSnapshot, 'autoPromotion'>,
  stage: Stage,
): boolean {
  return (
    !stage.promotion.manual &&
    own(snapshot.autoPromotion, stage.name)?.enabled === true
  );
}

/** Returns why automatic promotion to the stage is off, apart from holds. */
export function whyNotAutomatic(
  snapshot: PipelineSnapshot,
  stage: Stage,
): string | undefined {
  if (stage.promotion.manual) {
    return `The pipeline document allows only manual promotion to ${stage.name}.`;
  }
  if (!hasAutoPromotion(snapshot, stage)) {
    const policy = own(snapshot.autoPromotion, stage.name)?.policy;
    return policy === undefined
      ? `No policy promotes to ${stage.name} automatically.`
      : `Policy ${policy} disables automatic promotion to ${stage.name}.`;
  }
  return PIPELINE_PAUSES.find(({ field }) => snapshot[field])?.reason;
}

export function withoutPipelinePauses(
  snapshot: PipelineSnapshot,
): PipelineSnapshot {
  const resumed = { ...snapshot };
  for (const { field } of PIPELINE_PAUSES) {
    delete resumed[field];
  }
  return resumed;
}

/**
 * Explains why a policy leaves freight to a user, although the stage suggests
 * it. Undefined if it does not.
 *
 * @param promoted - Freight that a user promotes, and whose objections they accept.
 */
export function whyManualOnly(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  promoted?: Freight,
): string | undefined {
  const current = snapshotIndex(snapshot).currentFreight(
    stage.name,
    freight.origin,
  );
  if (
    current &&
    isAdoptedIn(stage.name, current) &&
    compareFreight(current, freight) < 0
  ) {
    return `${displayVersion(
      freight,
    )} needs a manual promotion: it is older than the adopted version.`;
  }
  const stored = promoted && snapshotIndex(snapshot).freight(promoted.id);
  const accepted = stored ? objectionsTo(snapshot, stage, stored) : [];
  const objection = objectionsTo(snapshot, stage, freight).find(
    ({ kind }) =>
      EFFECTS[kind].policy === 'manual' &&
      !accepted.some(it => it.kind === kind),
  );
  if (objection) {
    return describeObjection(freight, objection);
  }
  const split =
    freight.id !== promoted?.id &&
    describeSplitImages(snapshotIndex(snapshot), freight);
  return split
    ? `Waiting for the other image of ${displayVersion(freight)}. ${split} If they now differ on purpose, promote it manually.`
    : whyOverChangeLimit(snapshot, stage, freight, promoted);
}

export function findHold(
  { holds }: Pick<PipelineSnapshot, 'holds'>,
  stage: string,
  origin: string,
): Hold | undefined {
  return holds.find(hold => hold.stage === stage && hold.origin === origin);
}

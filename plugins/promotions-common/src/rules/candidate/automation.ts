import { own } from '../../lib/own';
import { AUTOMATION_PAUSED } from '../../lib/pause';
import { Hold, PipelineSnapshot, Stage } from '../../model';
import { findMembership } from '../trains/membership';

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
  const train = findMembership(snapshot, stage.name);
  if (train) {
    return `Automatic promotion is paused while ${stage.name} is in the train “${train.title}”.`;
  }
  return PIPELINE_PAUSES.find(({ field }) => snapshot[field])?.reason;
}

export function withoutPipelinePauses(
  snapshot: PipelineSnapshot,
): PipelineSnapshot {
  const resumed = { ...snapshot, trainMembers: [] };
  for (const { field } of PIPELINE_PAUSES) {
    delete resumed[field];
  }
  return resumed;
}

export function findHold(
  { holds }: Pick<PipelineSnapshot, 'holds'>,
  stage: string,
  origin: string,
): Hold | undefined {
  return holds.find(hold => hold.stage === stage && hold.origin === origin);
}

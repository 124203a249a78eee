import {
  MemberFacts,
  isReleaseInProgress,
  assessTrain,
  isSameFreight,
  MemberDoubt,
  TrainAssessment,
  hasLanded,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StoredMember,
  StoredTrain,
  TrainPromotion,
} from '../../database/types';
import { queryPipeline } from '../../engine/changePipeline';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { withOutcomes } from '../../engine/queries/outcomes';
import { findDoubt } from '../../planner/trains/findDoubt';
import { mapMembers } from './mapMembers';
import { isArriving } from '../../planner/trains/planUndo';

export interface MemberRecord extends StoredMember {
  /** Its promotions in this train, oldest first. */
  attempts: TrainPromotion[];
  /** The newest promotion of its present version, with the outcome. */
  promotion?: TrainPromotion;
  undo: MemberFacts['undo'];
  isArriving: boolean;
  doubt?: MemberDoubt;
}

/** A train with the state that its members' promotions give it. */
export interface TrainRecord {
  train: StoredTrain;
  members: MemberRecord[];
  assessment: TrainAssessment;
}

export function isOfMember({ pipelineId, stage }: StoredMember) {
  return (it: { pipelineId: string; stage: string }) =>
    it.pipelineId === pipelineId && it.stage === stage;
}

/**
 * Reads the promotions of a train. The health of its members is read only between
 * waves, when it determines whether the next wave may start.
 */
export async function readTrain(
  access: PipelineAccess,
  train: StoredTrain,
): Promise<TrainRecord> {
  const { store } = access;
  const { id, undoOf, undos = [], closed } = train;
  const all = await store.listTrainPromotions([id, ...undos]);
  const members = await mapMembers(
    train.members,
    async (member): Promise<MemberRecord> => {
      const inStage = all.filter(isOfMember(member));
      const attempts = inStage.filter(it => it.trainId === id);
      const newest = attempts
        .filter(it => undoOf || isSameFreight(it.freight, member.freight))
        .slice(-1);
      const [promotion] = await withOutcomes(store, member.pipelineId, newest);
      const [undo] = await withOutcomes(
        store,
        member.pipelineId,
        inStage.filter(it => it.trainId !== id && it.startedAt).slice(-1),
      );
      const arriving =
        Boolean(undoOf) && !closed && (await readIsArriving(access, promotion));
      return {
        ...member,
        attempts,
        promotion,
        undo: undo?.outcome?.state,
        isArriving: arriving,
      };
    },
  );
  const included = members.filter(it => !it.leftOut);
  const nextWave = Math.min(
    ...included.filter(it => !isUnderWay(it)).map(it => it.wave),
  );
  const started = included.filter(it => it.wave < nextWave);
  const isBetweenWaves =
    !closed &&
    !undoOf &&
    started.length < included.length &&
    started.every(it => it.promotion?.outcome?.state === 'Succeeded');
  return isBetweenWaves
    ? assessMembers(
        train,
        await mapMembers(members, async it =>
          started.includes(it)
            ? { ...it, doubt: await readDoubt(access, it) }
            : it,
        ),
      )
    : assessMembers(train, members);
}

/**
 * Whether the member's release is running or has succeeded. The health of earlier
 * members then no longer affects it.
 */
function isUnderWay({ promotion }: MemberRecord): boolean {
  const { state = 'Promoting' } = promotion?.outcome ?? {};
  return (
    promotion !== undefined &&
    promotion.phase !== 'Pending' &&
    (state === 'Succeeded' || isReleaseInProgress(state))
  );
}

export function assessMembers(
  train: StoredTrain,
  members: MemberRecord[],
): TrainRecord {
  const assessment = assessTrain({
    isUndo: train.undoOf !== undefined,
    openWave: train.openWave,
    closed: train.closed?.state,
    members: members.map(it => ({
      ...it,
      leftOut: it.leftOut?.message,
      hasLanded: it.attempts.some(hasLanded),
      isPassed: it.accepted !== undefined,
    })),
  });
  return { train, members, assessment };
}

async function readIsArriving(
  access: PipelineAccess,
  promotion: TrainPromotion | undefined,
) {
  if (
    promotion?.outcome?.state !== 'Deploying' ||
    promotion.outcome.problem === 'stalled'
  ) {
    return false;
  }
  const { pipelineId, stage: name, freight } = promotion;
  const result = await queryPipeline(
    access,
    pipelineId,
    snapshot => {
      const stage = snapshot.pipeline.stages.find(it => it.name === name);
      return stage && isArriving(snapshot, stage, freight);
    },
    { freight },
  );
  return result === true;
}

async function readDoubt(
  access: PipelineAccess,
  { pipelineId, stage: name, freight, accepted }: StoredMember,
) {
  const doubt = await queryPipeline(
    access,
    pipelineId,
    (snapshot): MemberDoubt | undefined => {
      const stage = snapshot.pipeline.stages.find(it => it.name === name);
      return stage && !snapshot.archivedAt
        ? findDoubt(snapshot, stage, freight, access.now())
        : { kind: 'unproven', message: `The stage ${name} no longer exists.` };
    },
    { freight },
  );
  return doubt?.kind === accepted ? undefined : doubt;
}

export async function findLastUndo(
  { store }: PipelineAccess,
  { undos }: StoredTrain,
) {
  const id = undos?.at(-1);
  return id ? store.getTrain({ id }) : undefined;
}

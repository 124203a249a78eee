import { isDeepStrictEqual } from 'node:util';
import { ConflictError, InputError } from '@backstage/errors';
import {
  Decision,
  Hold,
  PromotionRefusedError,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hideStages,
  isLiveRequest,
  findMembership,
  hasAutoPromotion,
  isSameFreight,
  mainOrigins,
  TrainMembership,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TrainFence } from '../../../database/types';
import { waitingFor } from '../../../planner/pass/requests';
import { EngineSnapshot } from '../../administration/rules';
import { Actor } from '../../callers';
import { changePipeline } from '../../changePipeline';
import { PipelineAccess } from '../../PipelineAccess';
import { holdForTrain } from '../holds/holds';
import { withAbort } from '../promotions/abortPromotion';
import { decidePromotion } from '../promotions/decidePromotion';
import { findOpenPromotion } from '../promotions/existingPromotion';
import { PromotionIntent } from '../promotions/intent';
import { Decide } from '../../planChange';

/** The promotion of a member was refused. Every reader of its stage may see the message. */
export class MemberRefusedError extends Error {
  override name = 'MemberRefusedError';

  /** @param decision - the requirements that refuse it, which can name other stages */
  constructor(
    message: string,
    readonly decision?: Decision,
  ) {
    super(message);
  }
}

type Train = TrainFence & { undoOf?: string };

interface MemberChange {
  pipelineId: string;
  train: Train;
  actor: Actor;
}

/**
 * Stores a stage's place in a train. If its version is new, the same transaction
 * replaces the member's pending promotion, so repeating the command changes nothing.
 *
 * @param change - an undo has no `intent`, because it requests nothing before its turn
 * @throws MemberRefusedError
 */
export function joinTrain(
  access: PipelineAccess,
  wanted: TrainMembership,
  {
    pipelineId,
    train,
    actor,
    intent,
  }: MemberChange & { intent?: PromotionIntent },
): Promise<void> {
  const { stage, freight } = wanted;
  return changePipeline(
    access,
    pipelineId,
    async (snapshot, now) => {
      const stored = findMembership(snapshot, stage);
      if (stored && stored.trainId !== train.id) {
        throw new MemberRefusedError(
          `${stage} is in the train “${stored.title}”.`,
        );
      }
      const joined = isDeepStrictEqual(stored, wanted)
        ? snapshot
        : withMembership(snapshot, stage, wanted);
      if (!intent || (stored && isSameFreight(stored.freight, freight))) {
        return { next: joined, result: undefined };
      }
      const cleared = withdrawMember(joined, { train, stage, actor, now });
      if (findOpenPromotion(cleared, { stage, freight })) {
        throw new MemberRefusedError(
          'This version is already being promoted outside the train.',
        );
      }
      return request(access, cleared, { intent, actor, now });
    },
    { train, freight },
  );
}

/**
 * Requests the rollback of an undo's member, and pauses automation in its stage. If a user
 * or a policy is already rolling back to that version, the undo follows their promotion.
 *
 * @throws MemberRefusedError
 */
export function rollBackMember(
  access: PipelineAccess,
  intent: PromotionIntent,
  { pipelineId, train, actor }: MemberChange,
): Promise<void> {
  const { stage, undo } = intent;
  const freight = [intent.freight, ...(intent.with ?? [])];
  return changePipeline(
    access,
    pipelineId,
    async (snapshot, now) => {
      if (
        snapshot.promotions.some(
          it => it.trainId === train.id && it.stage === stage,
        )
      ) {
        return { result: undefined };
      }
      const open = findOpenPromotion(snapshot, { stage, freight });
      const promotions = snapshot.promotions.map(it =>
        it === open
          ? { ...it, trainId: train.id, trainTitle: undo?.title }
          : it,
      );
      const edit = open
        ? { next: { ...snapshot, promotions }, result: undefined }
        : await request(access, snapshot, { intent, actor, now });
      const reason = 'Its train was rolled back.';
      return {
        ...edit,
        next: pauseAutomation(edit.next, stage, {
          after: 'rollback',
          reason,
          now,
        }),
      };
    },
    { train, freight },
  );
}

/**
 * Returns the request that a member would get, with its decision.
 *
 * @throws MemberRefusedError
 */
export async function dryRunMember(
  access: PipelineAccess,
  initial: EngineSnapshot,
  {
    intent,
    actor,
    membership,
  }: { intent: PromotionIntent; actor: Actor; membership?: TrainMembership },
): Promise<Promotion> {
  const decide: Decide<Promotion | undefined> = async (snapshot, now) => {
    const joined = membership
      ? withMembership(snapshot, intent.stage, membership)
      : snapshot;
    const { next, complete, promotionId } = await request(access, joined, {
      intent,
      actor,
      now,
    });
    const find = (after: EngineSnapshot) => {
      complete(after);
      return after.promotions.find(it => it.id === promotionId);
    };
    return { next, result: undefined, complete: find };
  };
  const promotion = await changePipeline(access, initial.pipelineId, decide, {
    initial,
    dryRun: true,
  });
  if (!promotion) {
    throw new MemberRefusedError(`${intent.stage} has this version already.`);
  }
  if (!isLiveRequest(promotion)) {
    const { decision, message = '' } = promotion;
    throw toRefusal(decision, message);
  }
  return promotion;
}

/**
 * Takes a stage out of its train, and withdraws its request.
 *
 * @param change - `pauses` keeps a policy from promoting the approved version out of order
 */
export function leaveTrain(
  access: PipelineAccess,
  stage: string,
  {
    pipelineId,
    train,
    actor,
    pauses,
  }: Omit<MemberChange, 'actor'> & {
    actor: Pick<Actor, 'ref'>;
    pauses: boolean;
  },
): Promise<void> {
  return changePipeline(
    access,
    pipelineId,
    (snapshot, now) => {
      const isMember = findMembership(snapshot, stage)?.trainId === train.id;
      const left = withdrawMember(
        isMember ? withMembership(snapshot, stage) : snapshot,
        { train, stage, actor, now },
      );
      const reason = 'Its train has not released it.';
      const next =
        isMember && pauses
          ? pauseAutomation(left, stage, { after: 'train', reason, now })
          : left;
      return { next, result: undefined };
    },
    { train },
  );
}

function withMembership(
  snapshot: EngineSnapshot,
  stage: string,
  membership?: TrainMembership,
): EngineSnapshot {
  const others = (snapshot.trainMembers ?? []).filter(it => it.stage !== stage);
  return {
    ...snapshot,
    trainMembers: membership ? [...others, membership] : others,
  };
}

/**
 * Withdraws the train's pending promotions in a stage. After a rename, promotions have the
 * stage's new name while the membership has the old one, so the current name is looked up.
 */
function withdrawMember(
  snapshot: EngineSnapshot,
  {
    train,
    stage,
    actor,
    now,
  }: { train: Train; stage: string; actor: Pick<Actor, 'ref'>; now: Date },
): EngineSnapshot {
  const { name = stage } = findPresentStage(snapshot, stage) ?? {};
  return (
    snapshot.promotions
      .filter(
        it =>
          it.trainId === train.id &&
          it.stage === name &&
          it.phase === 'Pending',
      )
      // An undo may be waiting for a rollback that a user or a policy requested. Keep that one.
      .filter(it => !train.undoOf || it.rollback?.undo)
      .reduce(
        (next, promotion) => withAbort(next, promotion, actor, now),
        snapshot,
      )
  );
}

function findPresentStage({ pipeline }: EngineSnapshot, name: string) {
  return pipeline.stages.find(
    it => it.name === name || it.formerNames?.includes(name),
  );
}

function pauseAutomation(
  snapshot: EngineSnapshot,
  name: string,
  cause: Pick<Hold, 'after' | 'reason'> & { now: Date },
): EngineSnapshot {
  const stage = findPresentStage(snapshot, name);
  return stage && hasAutoPromotion(snapshot, stage)
    ? mainOrigins(stage.freight).reduce(
        (next, origin) =>
          holdForTrain(next, { stage: stage.name, origin }, cause),
        snapshot,
      )
    : snapshot;
}

/** Decides an ordinary request. Only its refusals become a `MemberRefusedError`, so that a failed write is retried. */
async function request(
  access: PipelineAccess,
  snapshot: EngineSnapshot,
  { now, ...submission }: { intent: PromotionIntent; actor: Actor; now: Date },
) {
  const edit = await decidePromotion(access, snapshot, submission, now).catch(
    rethrowRefusal,
  );
  return {
    next: edit.next ?? snapshot,
    result: undefined,
    promotionId: edit.result.promotion?.id,
    complete(after: EngineSnapshot) {
      try {
        edit.complete?.(after);
      } catch (error) {
        rethrowRefusal(error);
      }
    },
  };
}

export function rethrowRefusal(error: unknown): never {
  if (error instanceof PromotionRefusedError) {
    const { decision, message } = error;
    throw toRefusal(decision, message);
  }
  throw error instanceof ConflictError || error instanceof InputError
    ? new MemberRefusedError(error.message)
    : error;
}

/** @param otherCause - the message if no requirement is the cause */
function toRefusal(decision: Decision, otherCause: string): MemberRefusedError {
  if (decision.verdict === 'Eligible') {
    return new MemberRefusedError(otherCause);
  }
  const message = waitingFor(decision);
  const namesOtherStage =
    message !== waitingFor(hideStages(decision, () => true));
  return new MemberRefusedError(
    namesOtherStage ? 'Blocked by a requirement on another stage.' : message,
    decision,
  );
}

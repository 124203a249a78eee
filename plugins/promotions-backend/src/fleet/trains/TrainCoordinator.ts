import { isDeepStrictEqual } from 'node:util';
import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  TrainMembership,
  ENGINE_ACTOR,
  hasLanded,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  memberId,
  StoredMember,
  StoredTrain,
  TrainChangedError,
} from '../../database/types';
import { queryPipeline } from '../../engine/changePipeline';
import { abortPromotion } from '../../engine/commands/promotions/abortPromotion';
import {
  joinTrain,
  leaveTrain,
  MemberRefusedError,
  rollBackMember,
} from '../../engine/commands/trains/membership';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { KeyedBatcher } from '../../lib/KeyedBatcher';
import { listReplaced, planUndo } from '../../planner/trains/planUndo';
import { WorkHandler } from '../../queue/WorkQueue';
import { mapMembers } from './mapMembers';
import { toMemberIntent, toMembership } from './memberRequests';
import { planNotices } from './notices';
import {
  assessMembers,
  isOfMember,
  MemberRecord,
  readTrain,
  TrainRecord,
} from './readTrain';

type MemberUpdate = Pick<StoredMember, 'refusal' | 'leftOut'> | undefined;

/**
 * Makes the members' pipelines match their train, and opens its waves. Every write is
 * idempotent, and fails if the train has changed since it was read, so any replica
 * can stop at any time, and two can run at once.
 */
export class TrainCoordinator implements WorkHandler {
  readonly concurrency = 2;
  /** A request and the queue both advance a new train. One run serves both. */
  readonly #runs = new KeyedBatcher((id: string) => this.#settle(id));

  constructor(private readonly access: PipelineAccess) {}

  async run(id: string): Promise<undefined> {
    await this.#runs.add(id);
  }

  async #settle(id: string): Promise<void> {
    const { store } = this.access;
    const wakeups = await store.countWakeups(id);
    if (wakeups === undefined) {
      return;
    }
    for (;;) {
      const train = (await store.getTrain({ id }))!;
      try {
        if (!(await this.#advance(train))) {
          await store.settleTrain(id, wakeups);
          return;
        }
      } catch (error) {
        if (!(error instanceof TrainChangedError)) {
          throw error;
        }
      }
    }
  }

  /** Takes one step. Returns whether the train has changed, so that another may follow. */
  async #advance(train: StoredTrain): Promise<boolean> {
    const { store, now } = this.access;
    if (train.undoOf && !train.closed) {
      await this.#stopOriginal(train);
    }
    const record = await readTrain(this.access, train);
    // A write to a member wakes the train again, so the record need not be read again.
    const updates = await this.#syncMembers(record);
    if (updates.size > 0 || !train.isRequested) {
      await store.updateTrain(withRequests(train, updates, now()), now());
      return true;
    }
    const { next } = record.assessment;
    const { alerts, notified } = await planNotices(this.access, record);
    const changed: StoredTrain = {
      ...train,
      ...(notified && { notified }),
      ...(next?.kind === 'open' && { openWave: next.wave }),
      ...(next?.kind === 'close' && {
        closed: { state: 'released', at: now().toISOString() },
      }),
    };
    if (isDeepStrictEqual(changed, train)) {
      return false;
    }
    const stored = await store.updateTrain(changed, now(), { alerts });
    if (next?.kind === 'open' && !train.undoOf) {
      // Start the wave before the health of all earlier members is read again.
      await this.#syncMembers(assessMembers(stored, record.members));
    }
    return true;
  }

  /** Withdraws the original train's requests, and aborts its promotions that have not landed. */
  async #stopOriginal({
    undoOf,
    requestedBy,
    members,
  }: StoredTrain): Promise<void> {
    const { access } = this;
    await this.run(undoOf!);
    const unlanded = (await access.store.listTrainPromotions([undoOf!])).filter(
      it => it.phase === 'Running' && !it.abortRequestedBy && !hasLanded(it),
    );
    const actor = { ref: requestedBy, kind: members[0].requester.kind };
    await mapMembers(unlanded, ({ id }) =>
      abortPromotion(access, id, actor).catch(ignore(ConflictError)),
    );
  }

  /** Adds, updates and removes memberships, and returns the changes to the members, by ID. */
  async #syncMembers({
    train,
    members,
    assessment,
  }: TrainRecord): Promise<Map<string, MemberUpdate>> {
    const stored = await this.access.store.listMemberships(train.id);
    const updates = await mapMembers(members, async member => {
      const { pipelineId, ...membership } = stored.find(isOfMember(member)) ?? {
        pipelineId: undefined,
      };
      const { state, hasTurn } = assessment.members[members.indexOf(member)];
      if (train.closed || member.leftOut) {
        // An undo can have a request without a membership.
        if (pipelineId || member.promotion?.phase === 'Pending') {
          await this.#leave(train, member, state === 'released');
        }
        return [];
      }
      const wanted = toMembership(train, member, hasTurn);
      const isStored = isDeepStrictEqual(membership, wanted);
      const update = member.refusal
        ? undefined
        : await this.#syncMember(train, member, wanted, isStored).catch(
            toRefusal,
          );
      return update ? [[memberId(member), update] as const] : [];
    });
    return new Map(updates.flat());
  }

  #leave(
    train: StoredTrain,
    { pipelineId, stage, leftOut }: MemberRecord,
    isReleased: boolean,
  ) {
    const { closed, isRequested, undoOf } = train;
    // Pause automation in a stage that a started train leaves unreleased, or is rolled back
    // in. Otherwise, a policy could promote a newer version there before the undo takes over.
    const pauses =
      Boolean(isRequested) &&
      !undoOf &&
      (!isReleased || closed?.state === 'rolledBack');
    const actor = { ref: leftOut?.by ?? closed?.by ?? ENGINE_ACTOR };
    return leaveTrain(this.access, stage, {
      pipelineId,
      train,
      actor,
      pauses,
    }).catch(ignore(NotFoundError));
  }

  async #syncMember(
    train: StoredTrain,
    member: MemberRecord,
    membership: TrainMembership,
    isStored: boolean,
  ): Promise<MemberUpdate> {
    const change = {
      pipelineId: member.pipelineId,
      train,
      actor: member.requester,
    };
    if (!train.undoOf) {
      if (!isStored) {
        await joinTrain(this.access, membership, {
          ...change,
          intent: toMemberIntent(train, member),
        });
      }
      return undefined;
    }
    if (!isStored) {
      // A later train that waits in this stage must not keep the earlier one from being rolled back.
      await joinTrain(this.access, membership, change).catch(
        ignore(MemberRefusedError),
      );
    }
    return membership.hasTurn && !member.promotion
      ? this.#rollBack(train, member)
      : undefined;
  }

  async #rollBack(
    train: StoredTrain,
    member: MemberRecord,
  ): Promise<MemberUpdate> {
    const { access } = this;
    const { pipelineId, requester: actor } = member;
    const attempts = (
      await access.store.listTrainPromotions([train.undoOf!])
    ).filter(isOfMember(member));
    const undo = await queryPipeline(
      access,
      pipelineId,
      snapshot => {
        const stage = snapshot.pipeline.stages.find(
          it => it.name === member.stage,
        );
        return stage && planUndo(snapshot, stage, attempts);
      },
      { freight: attempts.flatMap(it => [...it.freight, ...listReplaced(it)]) },
    );
    if (!undo || undo.kind === 'refuse') {
      return {
        refusal: undo?.message ?? `The stage ${member.stage} no longer exists.`,
      };
    }
    if (undo.kind === 'unchanged' || undo.kind === 'leave') {
      return { leftOut: { by: ENGINE_ACTOR, message: undo.message } };
    }
    if (undo.kind === 'rollBack') {
      await rollBackMember(
        access,
        toMemberIntent(train, { ...member, ...undo }),
        { pipelineId, train, actor },
      );
    }
    return undefined;
  }
}

/**
 * Records the results of the members' requests. Withdraws a new train if any of
 * its initial requests is refused, unless it is an undo.
 */
function withRequests(
  train: StoredTrain,
  updates: Map<string, MemberUpdate>,
  now: Date,
): StoredTrain {
  const members = train.members.map(it => ({
    ...it,
    ...updates.get(memberId(it)),
  }));
  const isRefused =
    !train.isRequested &&
    !train.undoOf &&
    !train.closed &&
    members.some(it => it.refusal);
  return isRefused
    ? {
        ...train,
        members,
        closed: { state: 'withdrawn', at: now.toISOString() },
      }
    : { ...train, members, isRequested: true };
}

function toRefusal(error: unknown): MemberUpdate {
  if (error instanceof MemberRefusedError || error instanceof NotFoundError) {
    return { refusal: error.message };
  }
  throw error;
}

function ignore(type: abstract new (...args: never[]) => Error) {
  return (error: unknown) => {
    if (!(error instanceof type)) {
      throw error;
    }
  };
}

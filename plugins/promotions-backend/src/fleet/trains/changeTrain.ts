import { ConflictError, InputError } from '@backstage/errors';
import {
  compareFreight,
  Freight,
  artifactVersion,
  ContinueTrainRequest,
  promotionAbortPermission,
  promotionCreatePermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hasLanded,
  snapshotIndex,
  classifyAttempt,
  entityName,
  isSameFreight,
  personName,
  whyNotRetryable,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  memberId,
  StoredMember,
  StoredTrain,
  TrainChangedError,
} from '../../database/types';
import { Actor } from '../../engine/callers';
import { readSnapshot } from '../../engine/changePipeline';
import { submitPromotion } from '../../engine/commands/promotions/createPromotion';
import { rerun } from '../../engine/commands/stageRuns/rerun';
import {
  MemberRefusedError,
  rethrowRefusal,
} from '../../engine/commands/trains/membership';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { resolveFreight } from '../../engine/queries/resolveFreight';
import { Caller } from '../../permissions/Caller';
import {
  listPossibleActions,
  listUnstarted,
  releasesOthers,
} from './memberActions';
import { toMemberIntent, toMembership } from './memberRequests';
import { mayInAll, loadVisibleTrain, VisibleMembers } from './openMembers';
import { MemberRecord, readTrain, TrainRecord } from './readTrain';
import { previewMember } from './previewMember';
import { toRetryIntent } from '../../engine/commands/promotions/intent';

type Choice = ContinueTrainRequest['members'][number];

interface MemberChange {
  choice: Choice;
  caller: Caller;
  /** The caller, with the environment in which the permission was checked. */
  actor: StoredMember['requester'];
}

export type VisibleTrain = TrainRecord & { visible: VisibleMembers };

/** Runs a change on the present state of a train, and again if its coordinator has written first. */
export async function changeTrain<T>(
  access: PipelineAccess,
  caller: Caller,
  id: string,
  change: (opened: VisibleTrain) => Promise<T>,
): Promise<T> {
  for (;;) {
    const { train, visible } = await loadVisibleTrain(access, caller, id);
    try {
      return await change({ ...(await readTrain(access, train)), visible });
    } catch (error) {
      if (!(error instanceof TrainChangedError)) {
        throw error;
      }
    }
  }
}

/** Closes a train. Its running members finish. */
export function withdrawTrain(
  access: PipelineAccess,
  caller: Caller,
  id: string,
): Promise<void> {
  return changeTrain(
    access,
    caller,
    id,
    async ({ train, members, visible }) => {
      if (
        !(await mayInAll(
          visible,
          promotionAbortPermission,
          members.filter(it => !it.leftOut),
        ))
      ) {
        throw caller.denial(
          promotionAbortPermission,
          ' in every member of the train.',
        );
      }
      if (train.closed?.state !== 'withdrawn') {
        assertOpen(train);
        const closed = {
          state: 'withdrawn' as const,
          at: access.now().toISOString(),
          by: caller.actor.ref,
        };
        await access.store.updateTrain({ ...train, closed }, access.now());
      }
    },
  );
}

/**
 * Retries, replaces, leaves out or passes members. Retries are requested last, and can still be refused.
 *
 * @throws NotAllowedError, InputError or ConflictError
 */
export async function continueTrain(
  access: PipelineAccess,
  caller: Caller,
  id: string,
  { members: choices }: ContinueTrainRequest,
): Promise<void> {
  const retries = await changeTrain(access, caller, id, async opened => {
    const { train, members } = opened;
    const edits = new Map<string, Partial<StoredMember>>();
    const repeated: Array<() => Promise<unknown>> = [];
    for (const choice of choices) {
      const { member, actor, name } = await authorizeChoice(
        caller,
        opened,
        choice,
      );
      const explain = (error: unknown) =>
        Promise.reject(
          error instanceof MemberRefusedError
            ? new ConflictError(`${name}: ${error.message}`)
            : error,
        );
      edits.set(
        choice.id,
        await editMember(access, train, member, {
          choice,
          actor,
          caller,
        }).catch(explain),
      );
      if (choice.action === 'retry' && !member.refusal) {
        repeated.push(() =>
          retry(access, train, member, { choice, actor })
            .catch(rethrowRefusal)
            .catch(explain),
        );
      }
    }
    const edited = train.members.map(it => ({
      ...it,
      ...edits.get(memberId(it)),
    }));
    if (edited.every(it => it.leftOut)) {
      throw new ConflictError(
        `That would leave out ${members.length > 1 ? 'every' : 'the only'} member. Withdraw the train instead.`,
      );
    }
    await access.store.updateTrain({ ...train, members: edited }, access.now());
    return repeated;
  });
  for (const run of retries) {
    await run();
  }
}

function assertOpen({ closed }: StoredTrain): void {
  if (closed) {
    throw new ConflictError('The train is closed.');
  }
}

async function authorizeChoice(
  caller: Caller,
  opened: VisibleTrain,
  { id, action }: Choice,
) {
  const { train, members, visible, assessment } = opened;
  const place = visible.get(id);
  const member = members.find(it => memberId(it) === id);
  if (!place || !member) {
    throw new InputError(
      `members: the train has no member ${id}. Use an id from its members.`,
    );
  }
  const { ref, kind, permitted } = await caller.assertInStage(
    promotionCreatePermission,
    place.summary,
    place.stage,
  );
  if (
    releasesOthers(action) &&
    !(await mayInAll(visible, promotionCreatePermission, listUnstarted(opened)))
  ) {
    throw caller.denial(
      promotionCreatePermission,
      ' in every member that has not started.',
    );
  }
  assertOpen(train);
  const name = entityName(place.summary.entityRef);
  const possible = listPossibleActions(opened, member);
  if (!possible.includes(action)) {
    const { state } = assessment.members[members.indexOf(member)];
    throw new ConflictError(
      `${action} does not apply to ${name}, whose state is ${state}. Possible actions: ${possible.join(', ') || 'none'}.`,
    );
  }
  return { member, name, actor: { ref, kind, permitted } };
}

async function editMember(
  access: PipelineAccess,
  train: StoredTrain,
  member: MemberRecord,
  change: MemberChange,
): Promise<Partial<StoredMember>> {
  const { choice, actor } = change;
  switch (choice.action) {
    case 'leaveOut':
      return {
        leftOut: {
          by: actor.ref,
          message: `Left out by ${personName(actor.ref)}.${member.attempts.some(hasLanded) && !train.undoOf ? ` What it has changed in ${member.stage} stays, also in git, until you roll it back.` : ''}`,
        },
      };
    case 'goOn':
      return { accepted: member.doubt?.kind ?? 'pending' };
    case 'retry':
      return {
        refusal: undefined,
        accepted: undefined,
        requester: actor,
      };
    default:
      return {
        ...(await checkFix(access, train, member, change)),
        refusal: undefined,
        accepted: undefined,
        requester: actor,
      };
  }
}

/** Returns the member's freight with the fix in place of the same origin's version. */
async function checkFix(
  access: PipelineAccess,
  train: StoredTrain,
  member: MemberRecord,
  { choice, actor, caller }: MemberChange,
) {
  const { pipelineId } = member;
  if (!choice.freight) {
    throw new InputError('members: replace requires freight.');
  }
  const resolve = (names: string[]) =>
    Promise.all(
      names.map(name => resolveFreight(access.store, pipelineId, name)),
    );
  const fixes = await resolve(choice.freight);
  const all = [
    ...fixes,
    ...(await resolve(member.freight)).filter(
      it => !fixes.some(fix => fix.origin === it.origin),
    ),
  ];
  const freight = all.map(it => it.id);
  if (isSameFreight(freight, member.freight)) {
    throw new MemberRefusedError(
      'The train has this version already. Retry it instead.',
    );
  }
  const snapshot = await readSnapshot(access, pipelineId, {
    partial: true,
    freight: [...freight, ...member.freight],
  });
  const index = snapshotIndex(snapshot);
  const keepsOldVersion = (fix: Freight) =>
    index.current(member.stage, fix.origin) === fix.id &&
    member.freight.some(
      id =>
        index.freight(id)?.origin === fix.origin &&
        compareFreight(index.freight(id)!, fix) < 0,
    );
  // Using the stage's current, older version as the fix amounts to leaving the member out.
  // Refuse it, because leaving out needs the permission to promote the other members.
  if (fixes.some(keepsOldVersion)) {
    throw new MemberRefusedError(
      `${member.stage} has this version already. Leave the member out instead.`,
    );
  }
  const fixed = { ...member, freight };
  const { promotion, refusal } = await previewMember(access, caller, snapshot, {
    intent: toMemberIntent(train, fixed),
    actor,
    membership: toMembership(train, fixed),
  });
  if (!promotion) {
    throw new MemberRefusedError(refusal);
  }
  return {
    freight,
    versions: all.flatMap(it => it.artifacts.map(artifactVersion)),
  };
}

/** Repeats the part of the member's release that has failed. */
async function retry(
  access: PipelineAccess,
  train: StoredTrain,
  member: MemberRecord,
  { choice, actor }: { choice: Choice; actor: Actor },
) {
  const { pipelineId } = member;
  const promotion = member.promotion!;
  const { run, rollback } =
    (await access.store.readPromotionOutcomes(pipelineId, [promotion])).get(
      promotion.id,
    ) ?? {};
  const { phase } = classifyAttempt({ promotion, run }) ?? {};
  if (
    phase === 'steps' &&
    !whyNotRetryable(
      await readSnapshot(access, pipelineId, { freight: promotion.freight }),
      promotion,
    )
  ) {
    const intent = {
      ...toRetryIntent(promotion, { request: true }),
      memberOf: train.id,
    };
    return submitPromotion(access, pipelineId, { intent, actor });
  }
  if (
    run?.state === 'Failed' &&
    !rollback &&
    (phase === 'verification' || phase === 'promotionTasks')
  ) {
    return rerun(access, run.id, { phase }, actor);
  }
  return submitPromotion(access, pipelineId, {
    intent: {
      ...toMemberIntent(train, member),
      plan: choice.plan,
      memberOf: train.id,
    },
    actor,
  });
}

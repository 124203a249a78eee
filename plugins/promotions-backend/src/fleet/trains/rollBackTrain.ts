import { ConflictError, InputError } from '@backstage/errors';
import {
  promotionAbortPermission,
  promotionCreatePermission,
  RollBackTrainRequest,
  TrainPlan,
  TrainPlanRow,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  entityName,
  personName,
  hasLanded,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { digestOf } from '../../database/changeLog/entries';
import { newId } from '../../database/sql/ids';
import { memberId, StoredMember, StoredTrain } from '../../database/types';
import { queryPipeline } from '../../engine/changePipeline';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { pipelineName } from '../../engine/queries/getRun';
import { Caller } from '../../permissions/Caller';
import { compareWaves, renumberWaves } from '../../planner/trains/assignWaves';
import { listReplaced, planUndo } from '../../planner/trains/planUndo';
import { changeTrain, VisibleTrain } from './changeTrain';
import { mapMembers } from './mapMembers';
import { listUnfinished } from './memberActions';
import { toMemberIntent } from './memberRequests';
import { nameVersions } from './namedVersions';
import { mayInAll } from './openMembers';
import { findLastUndo, MemberRecord } from './readTrain';
import { findOpenPromotion } from '../../engine/commands/promotions/existingPromotion';
import { previewMember } from './previewMember';

/** How the undo treats a member of the original train. `freight` is what it goes back to. */
interface UndoRow extends Pick<
  TrainPlanRow,
  'status' | 'message' | 'hasFailed'
> {
  member: MemberRecord;
  freight: string[];
  /** Whether the member has not changed its stage, but can start before the train is closed. */
  mayStart?: boolean;
  /** Replaces a message that not every reader of the stage may see. */
  storedRefusal?: string;
}

/** Lists what a rollback would do in each member that the caller may view. */
export function previewRollback(
  access: PipelineAccess,
  caller: Caller,
  id: string,
): Promise<TrainPlan> {
  return changeTrain(access, caller, id, async opened => {
    const { train, visible } = opened;
    const all = await planRollback(access, caller, opened);
    const waveOf = reverseWaves(all.filter(isInUndo));
    const shown = all.filter(it => visible.has(memberId(it.member)));
    const known = await access.store.readFreightOf(
      shown.map(it => it.member.pipelineId),
      shown.flatMap(it => [...it.freight, ...listReleased(it.member)]),
    );
    const rows = shown.map(
      ({ member, freight, status, message, hasFailed }) => ({
        id: memberId(member),
        pipeline: pipelineName(visible.get(memberId(member))!.summary),
        stage: member.stage,
        status,
        message,
        hasFailed,
        wave: status === 'member' ? waveOf(member) : undefined,
        ...nameVersions(
          known.filter(it => it.pipelineId === member.pipelineId),
          {
            freight,
            replaces: status === 'member' ? listReleased(member) : [],
          },
        ),
      }),
    );
    return {
      environment: train.environment,
      title: titleOfUndo(train),
      digest: digestOf(rows),
      rows: rows.toSorted(compareWaves),
      existing: train.undos?.at(-1),
    };
  });
}

/**
 * Closes a train, and stores the undo that takes its members back in reverse order.
 *
 * @throws NotAllowedError, InputError or ConflictError
 */
export function rollBackTrain(
  access: PipelineAccess,
  caller: Caller,
  id: string,
  request: RollBackTrainRequest,
): Promise<{ id: string; isNew: boolean }> {
  return changeTrain(access, caller, id, async opened => {
    const { train, visible } = opened;
    const last = await findLastUndo(access, train);
    if (last && !last.closed) {
      return { id: last.id, isNew: false };
    }
    const unknown = [...(request.leaveOut ?? []), ...(request.mark ?? [])].find(
      it => !visible.has(it),
    );
    if (unknown) {
      throw new InputError(
        `The train has no member ${unknown}. Use an id from its members.`,
      );
    }
    await assertMayRollBack(caller, opened);
    const rows = await planRollback(access, caller, opened);
    if (
      !rows.some(
        it =>
          it.status === 'member' &&
          !request.leaveOut?.includes(memberId(it.member)),
      )
    ) {
      if (last) {
        return { id: last.id, isNew: false };
      }
      throw explainNoRollback(opened, rows);
    }
    const now = access.now();
    const by = caller.actor.ref;
    const undo: StoredTrain = {
      id: newId(now),
      revision: 1,
      title: titleOfUndo(train),
      reason: request.reason?.trim() || undefined,
      environment: train.environment,
      system: train.system,
      requestedBy: by,
      createdAt: now.toISOString(),
      undoOf: train.id,
      members: toUndoMembers(caller, opened, rows, request),
      openWave: 0,
    };
    const closed = { state: 'rolledBack' as const, at: now.toISOString(), by };
    await access.store.updateTrain(
      { ...train, closed, undos: [...(train.undos ?? []), undo.id] },
      now,
      { undo },
    );
    return { id: undo.id, isNew: true };
  });
}

async function assertMayRollBack(
  caller: Caller,
  opened: VisibleTrain,
): Promise<void> {
  const { visible, members } = opened;
  const allowed = await Promise.all(
    members.map(it => mayInAll(visible, promotionCreatePermission, [it])),
  );
  if (!allowed.includes(true)) {
    throw caller.denial(
      promotionCreatePermission,
      ' in a member of the train.',
    );
  }
  if (
    !(await mayInAll(visible, promotionAbortPermission, listUnfinished(opened)))
  ) {
    throw caller.denial(
      promotionAbortPermission,
      ' in every member that has not finished.',
    );
  }
}

function explainNoRollback(
  { train, visible }: VisibleTrain,
  rows: UndoRow[],
): ConflictError {
  const reasons = rows.flatMap(({ member, status, message }) => {
    const place = visible.get(memberId(member));
    return place && status !== 'skipped' && message
      ? `${entityName(place.summary.entityRef)}: ${message}`
      : [];
  });
  return new ConflictError(
    [
      'No member can be rolled back.',
      ...reasons,
      !train.closed && 'To close the train, withdraw it.',
    ]
      .filter(Boolean)
      .join(' '),
  );
}

function planRollback(
  access: PipelineAccess,
  caller: Caller,
  opened: VisibleTrain,
): Promise<UndoRow[]> {
  if (opened.train.undoOf) {
    throw new ConflictError(
      'This train is a rollback. To release its versions again, create a new train.',
    );
  }
  return mapMembers(opened.members, async member => ({
    member,
    freight: [],
    ...(await planMember(access, caller, opened, member)),
  }));
}

async function planMember(
  access: PipelineAccess,
  caller: Caller,
  { train, members, visible, assessment }: VisibleTrain,
  member: MemberRecord,
): Promise<Omit<UndoRow, 'member' | 'freight'> & { freight?: string[] }> {
  const { pipelineId, attempts, doubt } = member;
  const found = await queryPipeline(
    access,
    pipelineId,
    snapshot => {
      const stage = snapshot.pipeline.stages.find(
        it => it.name === member.stage,
      );
      return (
        stage && { snapshot, stage, undo: planUndo(snapshot, stage, attempts) }
      );
    },
    { freight: attempts.flatMap(it => [...it.freight, ...listReplaced(it)]) },
  );
  if (!found) {
    return {
      status: 'refused',
      message: `The stage ${member.stage} no longer exists.`,
    };
  }
  const { snapshot, stage, undo } = found;
  const isAllowed = await mayInAll(visible, promotionCreatePermission, [
    member,
  ]);
  if (undo.kind === 'unchanged') {
    const mayStart =
      isAllowed &&
      member.wave <= train.openWave &&
      member.promotion?.phase === 'Pending';
    return { status: 'skipped', message: undo.message, mayStart };
  }
  if (undo.kind === 'leave') {
    return { status: 'leftOut', message: undo.message };
  }
  if (undo.kind === 'refuse' || !isAllowed) {
    const denied = `${personName(caller.actor.ref)} may not promote to ${stage.name}.`;
    return {
      status: 'refused',
      message: undo.kind === 'refuse' ? undo.message : denied,
    };
  }
  const { freight } = undo;
  if (undo.kind === 'wait') {
    return {
      status: 'member',
      freight,
      message:
        'Its promotion is aborted, and rolled back if it has changed the stage by then.',
    };
  }
  const intent = toMemberIntent(
    { id: 'preview', title: '', undoOf: train.id },
    { stage: stage.name, freight },
  );
  const isUnderWay = findOpenPromotion(snapshot, {
    stage: stage.name,
    freight,
  });
  const preview = isUnderWay
    ? undefined
    : await previewMember(access, caller, snapshot, {
        intent,
        actor: caller.actor,
      });
  if (preview?.refusal !== undefined) {
    const { refusal: message, storedRefusal } = preview;
    return { status: 'refused', freight, message, storedRefusal };
  }
  const { state } = assessment.members[members.indexOf(member)];
  const hasFailed =
    (state === 'failed' &&
      member.promotion?.phase !== 'Aborted' &&
      member.promotion?.phase !== 'Pending') ||
    doubt?.kind === 'unhealthy' ||
    member.promotion?.outcome?.problem === 'unhealthy';
  return {
    status: 'member',
    freight,
    hasFailed,
    message: undo.isInGit
      ? 'Git already has the earlier version. The rollback only records that.'
      : preview?.promotion.message || undefined,
  };
}

function toUndoMembers(
  { actor: { ref, kind } }: Caller,
  { visible }: VisibleTrain,
  all: UndoRow[],
  { leaveOut = [], mark }: RollBackTrainRequest,
): StoredMember[] {
  const rows = all.filter(isInUndo);
  const waveOf = reverseWaves(rows);
  return rows.map(({ member, freight, status, hasFailed, ...row }) => {
    const message = row.storedRefusal ?? row.message ?? '';
    const id = memberId(member);
    const isLeftOut = leaveOut.includes(id);
    return {
      pipelineId: member.pipelineId,
      stage: member.stage,
      wave: waveOf(member),
      freight,
      versions: [],
      requires: [],
      requester: {
        ref,
        kind,
        permitted: { environment: visible.get(id)?.stage.environment },
      },
      marks: mark ? mark.includes(id) : hasFailed,
      ...(status === 'refused' && !isLeftOut && { refusal: message }),
      ...(status === 'leftOut' && { leftOut: { by: ENGINE_ACTOR, message } }),
      ...(isLeftOut && {
        leftOut: { by: ref, message: `Left out by ${personName(ref)}.` },
      }),
    };
  });
}

function isInUndo({ status, mayStart }: UndoRow): boolean {
  return status !== 'skipped' || mayStart === true;
}

function reverseWaves(rows: UndoRow[]): (member: StoredMember) => number {
  const renumber = renumberWaves(rows.map(it => -it.member.wave));
  return member => renumber(-member.wave);
}

/** Returns the IDs of the freight that the train last put into the member's stage. */
function listReleased({ attempts, freight }: MemberRecord): string[] {
  return attempts.findLast(hasLanded)?.freight ?? freight;
}

function titleOfUndo({ title }: StoredTrain): string {
  return `Rollback of ${title}`;
}

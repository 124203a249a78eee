import {
  gateApprovePermission,
  promotionAbortPermission,
  promotionCreatePermission,
  Train,
  TrainMember,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  completeFinding,
  entityName,
  formatList,
  mainOrigins,
  personName,
  replacedIn,
  withCause,
  hasLanded,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { memberId, StoredTrain } from '../../database/types';
import { EngineSnapshot } from '../../engine/administration/rules';
import { planOfMembers } from '../../engine/approvals/reviewedPlans';
import { Actor } from '../../engine/callers';
import { queryPipeline } from '../../engine/changePipeline';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { pipelineName } from '../../engine/queries/getRun';
import { inboxIn } from '../../engine/queries/inbox';
import { Caller } from '../../permissions/Caller';
import { stageFacts } from '../../planner/findings/collectFacts';
import { draftFindings } from '../../planner/findings/stageFindings';
import { listChoices } from '../../planner/trains/chooseVersions';
import { listReplaced } from '../../planner/trains/planUndo';
import { mapMembers } from './mapMembers';
import {
  listPossibleActions,
  listUnfinished,
  listUnstarted,
  releasesOthers,
} from './memberActions';
import { nameVersions } from './namedVersions';
import { mayInAll, VisibleMember, VisibleMembers } from './openMembers';
import {
  findLastUndo,
  isOfMember,
  MemberRecord,
  readTrain,
  TrainRecord,
} from './readTrain';
import { VisiblePipeline } from '../../permissions/visibility/VisiblePipeline';
import { compareWaves } from '../../planner/trains/assignWaves';

const MAX_NAMED = 3;

/** The fields of a member that are read from its pipeline's snapshot. */
interface LiveDetails extends Pick<
  TrainMember,
  'plan' | 'pullRequest' | 'message'
> {
  replaces?: string[];
  choices?: string[];
  mayApprove?: boolean;
  /** Whether its deployment has failed, and another promotion would not start a new one. */
  isStuckInGit?: boolean;
}

/** Returns a train as the caller may see it. */
export async function describeTrain(
  access: PipelineAccess,
  caller: Caller,
  { train, visible }: { train: StoredTrain; visible: VisibleMembers },
): Promise<Train> {
  caller.prepare([
    promotionCreatePermission,
    promotionAbortPermission,
    gateApprovePermission,
  ]);
  const record = await readTrain(access, train);
  const { state, isPartlyReleased, waitsFor } = record.assessment;
  const members = await describeMembers(access, caller, record, visible);
  const awaited = waitsFor.map(index =>
    members.find(it => it.id === memberId(record.members[index])),
  );
  const {
    id,
    title,
    reason,
    environment,
    system,
    requestedBy,
    createdAt,
    undoOf,
    undos,
    closed,
  } = train;
  return {
    id,
    title,
    reason,
    environment,
    system,
    requestedBy,
    createdAt,
    undoOf,
    undoneBy: undos?.at(-1),
    closedAt: closed?.at,
    closedBy: closed?.by,
    state,
    isPartlyReleased,
    message: describeState(record, members, awaited),
    waitsFor: awaited.flatMap(it => it?.id ?? []),
    members: members.toSorted(compareWaves),
    ...(state === 'released' &&
      !undoOf && {
        onward: [...new Set([...visible.values()].flatMap(it => it.onward))],
      }),
    hiddenMembers: train.members.length - members.length,
    actions: await listTrainActions(access, record, visible),
  };
}

async function describeMembers(
  access: PipelineAccess,
  caller: Caller,
  record: TrainRecord,
  visible: VisibleMembers,
): Promise<TrainMember[]> {
  const { train, assessment } = record;
  const mayGoOn = await mayInAll(
    visible,
    promotionCreatePermission,
    listUnstarted(record),
  );
  const shown = record.members.filter(it => visible.has(memberId(it)));
  const described = await mapMembers(shown, async member => {
    const place = visible.get(memberId(member))!;
    const assessed = assessment.members[record.members.indexOf(member)];
    const isLive =
      !member.leftOut &&
      (train.closed
        ? assessed.state === 'failed' && !member.undo
        : assessed.state !== 'released');
    const live = isLive
      ? await readLiveDetails(access, caller, member, place)
      : {};
    const mayPromote = await place.may(promotionCreatePermission);
    const actions = listPossibleActions(record, member).filter(
      it =>
        mayPromote &&
        (mayGoOn || !releasesOthers(it)) &&
        !(it === 'retry' && live.isStuckInGit),
    );
    const first = member.attempts.find(hasLanded) ?? member.promotion;
    const planned = first ? (first.rollback?.from ?? listReplaced(first)) : [];
    const replaces = first?.startedAt ? planned : (live.replaces ?? planned);
    const freight = member.promotion?.freight ?? member.freight;
    return {
      member,
      place,
      assessed,
      live,
      actions,
      lists: { freight, replaces, choices: live.choices ?? [] },
    };
  });
  const known = await access.store.readFreightOf(
    shown.map(it => it.pipelineId),
    described.flatMap(it => Object.values(it.lists).flat()),
  );
  return described.map(({ member, place, assessed, live, actions, lists }) => {
    const { choices, ...versions } = nameVersions(
      known.filter(it => it.pipelineId === member.pipelineId),
      lists,
    );
    return {
      id: memberId(member),
      pipeline: pipelineName(place.summary),
      stage: member.stage,
      wave: member.wave,
      ...versions,
      ...(actions.includes('replace') && { choices }),
      state: assessed.state,
      message: live.message ?? assessed.message,
      promotionId: member.promotion?.id,
      pullRequest: live.pullRequest,
      plan: live.plan,
      actions: live.mayApprove ? ['approve', ...actions] : actions,
    };
  });
}

async function readLiveDetails(
  access: PipelineAccess,
  caller: Caller,
  member: MemberRecord,
  place: VisibleMember,
): Promise<LiveDetails> {
  const isApprover =
    caller.actor.kind === 'person' && (await place.may(gateApprovePermission));
  const approver = isApprover
    ? await caller.asApprover(place.summary, [place.stage])
    : undefined;
  const details = await queryPipeline(
    access,
    member.pipelineId,
    snapshot => toLiveDetails(snapshot, member, approver, access.now()),
    {
      freight: member.freight,
      forDisplay: true,
    },
  );
  const { promotion } = member;
  if (promotion?.phase !== 'Pending') {
    return details ?? {};
  }
  // A request's message quotes its requirements, which can name a hidden stage.
  const pipeline = await VisiblePipeline.of(
    access.store,
    caller,
    place.summary,
  );
  const { message } = (await pipeline.narrowing(promotion)).promotion(
    promotion,
  );
  return { message, ...details };
}

function toLiveDetails(
  snapshot: EngineSnapshot,
  member: MemberRecord,
  approver: Actor | undefined,
  now: Date,
): LiveDetails {
  const { promotion, freight } = member;
  const stage = snapshot.pipeline.stages.find(it => it.name === member.stage);
  if (!stage) {
    return { message: `The stage ${member.stage} no longer exists.` };
  }
  const details = {
    replaces: replacedIn(snapshot, stage.name, freight).freight,
    choices: mainOrigins(stage.freight).flatMap(origin =>
      listChoices({ snapshot, stage, origin }, now).map(it => it.id),
    ),
  };
  if (promotion?.phase === 'Pending') {
    const inbox = approver
      ? inboxIn(snapshot, [stage.name], approver, now)
      : [];
    return {
      ...details,
      plan: planOfMembers(snapshot, stage, promotion.freight),
      mayApprove: inbox.some(it => it.promotion?.id === promotion.id),
    };
  }
  const facts = stageFacts(snapshot, stage);
  const finding =
    promotion &&
    !member.doubt &&
    draftFindings(facts, now).find(it => it.promotionId === promotion.id);
  if (!finding) {
    return details;
  }
  const { summary } = completeFinding(finding, facts);
  const isStuckInGit = finding.kind === 'deployFailed' && facts.endsInGit;
  return {
    ...details,
    isStuckInGit,
    message: isStuckInGit
      ? `${summary} Git already has the version, so if the cause was elsewhere, retry in your deployment tool.`
      : summary,
    pullRequest: finding.cause.url,
  };
}

async function listTrainActions(
  access: PipelineAccess,
  record: TrainRecord,
  visible: VisibleMembers,
): Promise<Train['actions']> {
  const { closed, undoOf } = record.train;
  const undo = await findLastUndo(access, record.train);
  const isLeftByUndo = (member: MemberRecord) =>
    !undo ||
    (undo.closed &&
      (!member.undo || member.undo === 'Failed' || member.undo === 'Aborted') &&
      undo.members.some(
        it => isOfMember(member)(it) && it.leftOut?.by !== ENGINE_ACTOR,
      ));
  const mayAbort = (members: MemberRecord[]) =>
    mayInAll(visible, promotionAbortPermission, members);
  const started = record.members
    .filter(isLeftByUndo)
    .filter(it =>
      it.attempts.some(
        attempt => attempt.phase === 'Running' || hasLanded(attempt),
      ),
    );
  const mayPromote = await Promise.all(
    started.map(it => mayInAll(visible, promotionCreatePermission, [it])),
  );
  const mayWithdraw =
    !closed && (await mayAbort(record.members.filter(it => !it.leftOut)));
  const mayRollBack =
    !undoOf &&
    mayPromote.includes(true) &&
    (await mayAbort(listUnfinished(record)));
  return [
    ...(mayRollBack ? ['rollBack' as const] : []),
    ...(mayWithdraw ? ['withdraw' as const] : []),
  ];
}

/** @param awaited - undefined stands for a member that the caller may not view */
function describeState(
  { train, assessment }: TrainRecord,
  members: TrainMember[],
  awaited: Array<TrainMember | undefined>,
): string {
  const { closed, undoOf, environment } = train;
  const failed = members.filter(it => it.state === 'failed');
  const by = closed?.by ? ` by ${personName(closed.by)}` : '';
  const hasLaterWave = train.members.some(
    it => !it.leftOut && it.wave > train.openWave,
  );
  // An undo requests each wave only when it opens, because a rollback would not wait for
  // its wave. The approvals of later waves therefore cannot be collected in advance.
  const later =
    undoOf && hasLaterWave ? ' Each later wave may need its own approval.' : '';
  const [first] = awaited;
  const cause = awaited.every(it => it?.message === first?.message)
    ? first?.message
    : undefined;
  switch (assessment.state) {
    case 'released': {
      const left = members.filter(it => it.state === 'leftOut');
      const except = left.length > 0 ? `, except ${nameMembers(left)}` : '';
      if (failed.length > 0 && undoOf) {
        return `Ended without rolling back ${nameMembers([...failed, ...left])}.`;
      }
      const gone = members.filter(it => it.state === 'rolledBack');
      const since =
        gone.length > 0 && !undoOf
          ? ` Rolled back since: ${nameMembers(gone)}.`
          : '';
      return `${undoOf ? 'Rolled back in' : 'Released to'} ${environment}${except}.${since}`;
    }
    case 'withdrawn':
      return withCause(
        `Withdrawn${by}`,
        !by && failed.length > 0
          ? `${nameMembers(failed)} could not be requested`
          : undefined,
      );
    case 'rolledBack':
      return `Closed${by}, who requested its rollback.`;
    case 'stopped':
      return withCause(`Stopped at ${nameMembers(awaited)}`, cause);
    default:
      if (awaited.length === 0) {
        return hasLaterWave ? 'Starting the next wave.' : 'Finishing.';
      }
      if (awaited.every(it => it?.state === 'running' && !it.pullRequest)) {
        return `${undoOf ? 'Rolling back' : 'Releasing'} ${nameMembers(awaited)}.`;
      }
      return awaited.every(it => it?.state === 'needsApproval')
        ? `Waiting for the approval of ${nameMembers(awaited)}.${later}`
        : withCause(`Waiting for ${nameMembers(awaited)}`, cause);
  }
}

function nameMembers(members: Array<TrainMember | undefined>): string {
  const inOrder = members.toSorted(compareWaves);
  const names = [
    ...new Set(
      inOrder.map(it =>
        it
          ? entityName(it.pipeline.entityRef)
          : 'a member that you cannot view',
      ),
    ),
  ];
  const more = names.length - MAX_NAMED;
  return formatList(
    more > 1 ? [...names.slice(0, MAX_NAMED), `${more} more`] : names,
  );
}

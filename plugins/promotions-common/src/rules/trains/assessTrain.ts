import { isReleaseInProgress } from '../../execution/lifecycle';
import {
  ReleaseState,
  isLiveRequest,
  Promotion,
  TrainMemberState,
  TrainState,
} from '../../model';

/** Why later waves cannot rely on a member whose release has succeeded. */
export interface MemberDoubt {
  /**
   * - `pending`: it can end by itself, as when a target has not reported yet.
   * - `unproven`: nothing shows that the version runs.
   * - `replaced`: the stage has another version now.
   */
  kind: 'pending' | 'unproven' | 'replaced' | 'unhealthy';
  message: string;
}

export interface MemberFacts {
  wave: number;
  /** Why the train no longer includes it. */
  leftOut?: string;
  /** Why its promotion could not be requested. */
  refusal?: string;
  /** Its newest promotion, with the outcome. */
  promotion?: Pick<
    Promotion,
    'phase' | 'request' | 'message' | 'outcome' | 'startedAt'
  >;
  /** Whether any of its promotions has changed the stage, or may have. */
  hasLanded?: boolean;
  /** The state of the release with which the train's undo rolls it back, once that has started. */
  undo?: ReleaseState;
  /** In an undo, whether its targets are still changing to the earlier version. */
  isArriving?: boolean;
  /** Set only while a later member needs it to be healthy. */
  doubt?: MemberDoubt;
  /** In an undo, whether a user has let the next wave start before its promotion has ended. */
  isPassed?: boolean;
}

export interface TrainFacts {
  isUndo: boolean;
  /** The last wave whose members may start. 0 before the first. */
  openWave: number;
  closed?: Extract<TrainState, 'released' | 'withdrawn' | 'rolledBack'>;
  members: MemberFacts[];
}

interface MemberStatus {
  state: TrainMemberState;
  message?: string;
}

export interface TrainAssessment {
  state: TrainState;
  /** Whether it has changed some stages, and has not released all members. */
  isPartlyReleased: boolean;
  members: Array<MemberStatus & { hasTurn: boolean }>;
  /** The indexes of the members that it waits for, or that have stopped it. */
  waitsFor: number[];
  /** What the coordinator does now. */
  next?: { kind: 'open'; wave: number } | { kind: 'close' };
}

type Member = MemberFacts & MemberStatus & { index: number };

/** Derives the state of a train from its members. */
export function assessTrain(train: TrainFacts): TrainAssessment {
  const active = train.members.filter(it => !it.leftOut);
  const upcoming = active.map(it => it.wave).filter(it => it > train.openWave);
  const nextWave = upcoming.length > 0 ? Math.min(...upcoming) : undefined;
  const all = train.members.map((member, index) => ({
    ...member,
    ...assessMember(train, member),
    index,
  }));
  // A member of an open wave may not have started yet, for example a fix that awaits approval.
  // If a member of an earlier wave fails meanwhile, the later member must wait again.
  const lastWave = Math.min(
    train.openWave,
    ...all
      .filter(it => !train.isUndo && !it.leftOut && it.state !== 'released')
      .map(it => it.wave),
  );
  const common = {
    members: all.map(({ state, message, wave }) => ({
      state,
      message,
      hasTurn: wave <= lastWave,
    })),
    isPartlyReleased:
      train.closed !== 'rolledBack' &&
      all.some(it => it.hasLanded) &&
      all.some(it =>
        it.leftOut
          ? it.hasLanded
          : train.closed !== 'released' && it.state !== 'released',
      ),
  };
  if (train.closed) {
    return { ...common, state: train.closed, waitsFor: [] };
  }
  const members = all.filter(it => !it.leftOut);
  const stopping = train.isUndo ? [] : members.filter(isStopping);
  if (stopping.length > 0) {
    return { ...common, state: 'stopped', waitsFor: indexesOf(stopping) };
  }
  const awaited = listAwaited(train, members, nextWave);
  const step =
    nextWave === undefined
      ? { kind: 'close' as const }
      : { kind: 'open' as const, wave: nextWave };
  const isRunning =
    awaited.length === 0 || awaited.some(it => it.state === 'running');
  return {
    ...common,
    state: isRunning ? 'running' : 'waiting',
    waitsFor: indexesOf(awaited),
    next: awaited.length === 0 ? step : undefined,
  };
}

function indexesOf(members: Member[]): number[] {
  return members.map(({ index }) => index);
}

function isStopping({ state, doubt }: Member): boolean {
  return state === 'unconfirmed'
    ? doubt?.kind !== 'pending'
    : state === 'failed' || state === 'rolledBack';
}

function listAwaited(
  { isUndo, openWave }: TrainFacts,
  members: Member[],
  nextWave: number | undefined,
): Member[] {
  const started = members.filter(it => it.wave <= openWave);
  if (isUndo) {
    // In an undo, the next wave waits only for the earlier deployments, not for their
    // verification. After the last wave, the undo waits until all members are verified.
    return started.filter(({ state, promotion, isArriving, isPassed }) =>
      nextWave
        ? state !== 'failed' &&
          !isPassed &&
          (promotion?.phase !== 'Succeeded' || isArriving)
        : state !== 'failed' && state !== 'released' && state !== 'rolledBack',
    );
  }
  const unfinished = started.filter(it => it.state !== 'released');
  // A wave opens only when it can start at once. Otherwise it could wait out a freeze,
  // and then start although an earlier member has become unhealthy.
  const upcoming = members.filter(
    it => started.length === 0 || it.wave === nextWave,
  );
  return unfinished.length > 0
    ? unfinished.filter(it => unfinished.every(other => it.wave <= other.wave))
    : upcoming.filter(it => it.state !== 'ready');
}

function assessMember(
  { closed, openWave }: TrainFacts,
  member: MemberFacts,
): MemberStatus {
  const { leftOut, refusal, promotion, undo, doubt } = member;
  if (undo === 'Failed' || undo === 'Aborted') {
    return { state: 'failed', message: 'Its rollback did not succeed.' };
  }
  if (undo) {
    return isReleaseInProgress(undo)
      ? { state: 'waiting', message: 'Its rollback is in progress.' }
      : { state: 'rolledBack' };
  }
  if (leftOut ?? refusal) {
    return {
      state: leftOut ? 'leftOut' : 'failed',
      message: leftOut ?? refusal,
    };
  }
  if (!promotion) {
    // The promotions of an old train are archived.
    if (closed) {
      return { state: closed === 'released' ? closed : 'withdrawn' };
    }
    return member.wave > openWave
      ? { state: 'waiting', message: 'Waiting for its turn.' }
      : {
          state: 'waiting',
          message: 'Waiting for the previous promotion to end.',
        };
  }
  const { phase, request, startedAt, outcome } = promotion;
  const message = outcome?.message || promotion.message || undefined;
  if (phase === 'Pending') {
    return { state: stateOfRequest({ request }), message };
  }
  const { state = 'Promoting' } = outcome ?? {};
  if (isReleaseInProgress(state)) {
    return { state: 'running', message };
  }
  if (state === 'Succeeded') {
    return doubt
      ? { state: 'unconfirmed', message: doubt.message }
      : { state: 'released' };
  }
  if (state === 'RolledBack') {
    return { state: 'rolledBack', message };
  }
  return { state: closed && !startedAt ? 'withdrawn' : 'failed', message };
}

function stateOfRequest({
  request,
}: Pick<Promotion, 'request'>): TrainMemberState {
  if (!isLiveRequest({ request })) {
    return 'failed';
  }
  if (request?.awaitsTurn) {
    return 'ready';
  }
  return request && request.state !== 'waiting' ? 'needsApproval' : 'waiting';
}

import {
  outsideChangeMessage,
  whyProtected,
  repositoryKey,
  ENGINE_ACTOR,
  PipelineSnapshot,
  StoredDesiredState,
  WritePlace,
  own,
  compareInstants,
  withMark,
  heldOrder,
  isFileHash,
  requireFreight,
  heldName,
  assessMove,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  HeldVersions,
  OutsideChange,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { appendTimeline } from './appended';
import { put } from './lists';
import { withExternalDeparture } from '../unrecoveredFailures';

const MAX_UNDEPLOYED = 10;

/** An outside commit, with the versions that it set. */
export type OutsideCommit = Omit<OutsideChange, 'replaced' | 'accepted'> &
  HeldVersions;

/** Identifies a place, whichever URL of the repository it uses. */
export function placeKey(place: WritePlace): string {
  const { stage, target = '', repository, branch } = place;
  return JSON.stringify([stage, target, repositoryKey(repository), branch]);
}

/** Returns the stored desired state of a place. */
export function findDesiredState(
  { desiredStates = [] }: Pick<PipelineSnapshot, 'desiredStates'>,
  place: WritePlace,
): StoredDesiredState | undefined {
  const key = placeKey(place);
  return desiredStates.find(state => placeKey(state) === key);
}

/**
 * Stores a desired state, and records the outside commits that led to it. A
 * version that was taken out is marked as rolled back only if the stage has
 * gone back.
 */
export function withDesiredState<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  state: StoredDesiredState,
  { commits = [], now }: { commits?: OutsideCommit[]; now: Date },
): S {
  const at = now.toISOString();
  const before = findDesiredState(snapshot, state);
  if (stage.external) {
    return withUndeployed(snapshot, state, before, commits);
  }
  const { change, repository, branch, target } = state;
  const desiredStates = put(snapshot.desiredStates, [state], placeKey);
  let next: S = { ...snapshot, desiredStates };
  for (const { freight, value: unmatched, ...commit } of commits) {
    const value = heldName(snapshot, { freight, value: unmatched });
    const isLatest = commit.commit === change?.commit;
    const { replaced, ineffective } = (isLatest && change) || {};
    next = appendTimeline(next, {
      at,
      kind: 'stage.changedOutside',
      actor: ENGINE_ACTOR,
      stage: stage.name,
      freight: freight[0],
      message: outsideChangeMessage(state, { ...commit, ineffective }, value),
      data: {
        repository,
        branch,
        target,
        value,
        ...commit,
        ...(replaced && {
          replaced,
          ...(ineffective && { ineffective: true }),
          paused: pausesAutomation(next, stage),
          // One commit can change many targets. Set if it was already recorded for this stage.
          repeated: snapshot.desiredStates.some(
            it =>
              it.stage === stage.name && it.change?.commit === commit.commit,
          ),
        }),
      },
    });
  }
  if (!change) {
    return before?.change ? withoutOutsideHolds(next, stage) : next;
  }
  if (change.commit === before?.change?.commit) {
    return next;
  }
  for (const freight of before?.change ? [] : change.replaced) {
    next = withExternalDeparture(next, stage, {
      freight,
      at: change.committedAt,
    });
  }
  return withTakenOut(next, stage, { ...state, change }, at);
}

/**
 * Records the commits of an external stage as undeployed. They are not outside
 * changes there, and are stored until a target reports their version.
 */
function withUndeployed<S extends PipelineSnapshot>(
  snapshot: S,
  state: StoredDesiredState,
  before: StoredDesiredState | undefined,
  commits: OutsideCommit[],
): S {
  const added = commits.map(
    ({ commit, author, committedAt, changeRequest, freight, value }) => ({
      commit,
      author,
      committedAt,
      changeRequest,
      freight,
      value,
    }),
  );
  const all = [...(before?.undeployed ?? []), ...added].slice(-MAX_UNDEPLOYED);
  const stored = { ...state, undeployed: all.length > 0 ? all : undefined };
  const desiredStates = put(snapshot.desiredStates, [stored], placeKey);
  return { ...snapshot, desiredStates };
}

/** Marks the versions that a change took out, or was meant to. */
function withTakenOut<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  state: StoredDesiredState & { change: OutsideChange },
  at: string,
): S {
  const { replaced, ineffective, author, commit, committedAt } = state.change;
  const ids = ineffective ? [ineffective.freight] : replaced;
  requireFreight(snapshot, { freight: ids });
  const takenOut = snapshot.freight
    .filter(({ id }) => ids.includes(id))
    .filter(freight => {
      const arrived = ineffective
        ? { freight: [], value: ineffective.tag }
        : state;
      // If the version fields are hashes of whole files, a change takes a version
      // out only if it restores earlier contents.
      const isEarlierFile =
        state.fields.every(isFileHash) &&
        !heldOrder(snapshot, stage, state, freight);
      return (
        isEarlierFile ||
        assessMove(snapshot, stage, freight, arrived) === 'back'
      );
    });
  const held = heldName(snapshot, state);
  const effect = ineffective
    ? `the tag to ${ineffective.tag}, but the digest still selects ${held}`
    : `it to ${held}`;
  return withMark(
    snapshot,
    takenOut.map(({ id }) => id),
    stage.name,
    {
      kind: 'git',
      at,
      ...(compareInstants(committedAt, at) < 0 && { requestedAt: committedAt }),
      by: author,
      promotionId: '',
      reason: `Commit ${commit.slice(0, 8)} changed ${effect}.`,
      ...(ineffective && { ineffective: true }),
    },
  );
}

function pausesAutomation(snapshot: PipelineSnapshot, stage: Stage): boolean {
  return (
    !stage.promotion.manual &&
    (own(snapshot.autoPromotion, stage.name)?.enabled === true ||
      own(snapshot.autoRollback, stage.name)?.enabled === true) &&
    whyProtected(snapshot, stage) !== undefined
  );
}

/**
 * Stores the desired states that a promotion has pushed, unless git has been
 * read since. The search for outside commits continues where it was.
 */
export function withWrittenStates<S extends PipelineSnapshot>(
  snapshot: S,
  promotionId: string,
  written: StoredDesiredState[],
): S {
  const states = written.flatMap(state => {
    const { searchedCommit, searchedPromotion, change, error } =
      findDesiredState(snapshot, state) ?? {};
    const isUnreadable = error !== undefined && !searchedCommit;
    return change || isUnreadable || searchedPromotion === promotionId
      ? []
      : { ...state, searchedCommit, searchedPromotion };
  });
  const desiredStates = put(snapshot.desiredStates, states, placeKey);
  return states.length > 0 ? { ...snapshot, desiredStates } : snapshot;
}

/** The holds for outside changes end once nothing is left to protect. */
function withoutOutsideHolds<S extends PipelineSnapshot>(
  snapshot: S,
  { name }: Stage,
): S {
  if (snapshot.desiredStates.some(it => it.stage === name && it.change)) {
    return snapshot;
  }
  const holds = snapshot.holds.filter(
    ({ stage, cause }) => stage !== name || cause !== 'outsideChange',
  );
  return { ...snapshot, holds };
}

/** Allows automation to overwrite the outside changes that a stage has now. */
export function withAcceptedChanges<S extends PipelineSnapshot>(
  snapshot: S,
  stage: string,
): S {
  const desiredStates = snapshot.desiredStates.map(state =>
    state.stage === stage && state.change
      ? { ...state, change: { ...state.change, accepted: true } }
      : state,
  );
  return { ...snapshot, ...(desiredStates && { desiredStates }) };
}

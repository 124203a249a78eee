import {
  PipelineSnapshot,
  StoredDesiredState,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import {
  findDesiredState,
  placeKey,
  withDesiredState,
} from '../../planner/pass/state/desiredStates';
import { changePipeline } from '../../engine/changePipeline';
import { Decide } from '../../engine/planChange';
import { Observation } from './observePlace';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** A stage, or one of its targets. */
export type Scope = Pick<WritePlace, 'stage' | 'target'>;

/** Whether a place is in one of the scopes. Without any, all places are. */
export function isInScope(scopes: Scope[] | undefined, place: Scope): boolean {
  return (
    scopes?.some(
      ({ stage, target = place.target }) =>
        stage === place.stage && target === place.target,
    ) ?? true
  );
}

/** Whether an observation contradicts the stored state and the recorded writes. */
export function isNews(
  snapshot: PipelineSnapshot,
  { state, commits, isUnexplained = false }: Observation,
): boolean {
  const stored = findDesiredState(snapshot, state);
  return (
    commits.length > 0 ||
    state.change?.commit !== stored?.change?.commit ||
    isUnexplained
  );
}

/** Whether the states are exactly the stored ones of the scopes. */
export function areStored(
  snapshot: PipelineSnapshot,
  scopes: Scope[] | undefined,
  states: StoredDesiredState[],
): boolean {
  const stored = snapshot.desiredStates.filter(it => isInScope(scopes, it));
  const isStored = (state: StoredDesiredState) => {
    const own = findDesiredState(snapshot, state);
    // The engine maintains `undeployed`. Properties that are undefined are not stored.
    const observed = { ...state, undeployed: own?.undeployed };
    return isDeepStrictEqual(own, JSON.parse(JSON.stringify(observed)));
  };
  return stored.length === states.length && states.every(isStored);
}

/**
 * Replaces the desired states of the scopes with the observed ones.
 *
 * @param basis - the snapshot that the observations were compared with
 * @returns false if those states have changed since
 */
export async function storeObservations(
  access: PipelineAccess,
  basis: PipelineSnapshot,
  scopes: Scope[] | undefined,
  observations: Observation[],
): Promise<boolean> {
  const inScope = ({ desiredStates }: PipelineSnapshot) =>
    desiredStates.filter(state => isInScope(scopes, state));
  if (
    areStored(
      basis,
      scopes,
      observations.map(({ state }) => state),
    )
  ) {
    return true;
  }
  const keys = new Set(observations.map(({ state }) => placeKey(state)));
  const store: Decide<boolean> = (snapshot, now) => {
    if (!isDeepStrictEqual(inScope(snapshot), inScope(basis))) {
      return { result: false };
    }
    const desiredStates = snapshot.desiredStates.filter(
      state => !isInScope(scopes, state) || keys.has(placeKey(state)),
    );
    let next: typeof snapshot = { ...snapshot, desiredStates };
    for (const { state, commits } of observations) {
      const stage = next.pipeline.stages.find(it => it.name === state.stage);
      next = stage
        ? withDesiredState(next, stage, state, { commits, now })
        : next;
    }
    return { next, result: true };
  };
  return changePipeline(access, basis.pipelineId, store);
}

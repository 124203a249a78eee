import {
  DesiredState,
  HeldVersions,
  PipelineSnapshot,
  Stage,
  StoredDesiredState,
} from '../model';
import { KnownVersions, versionsInGit } from '../versions';

export function desiredStatesOf(
  { desiredStates = [] }: Pick<PipelineSnapshot, 'desiredStates'>,
  stage: string,
): StoredDesiredState[] {
  return desiredStates.filter(state => state.stage === stage);
}

/** The desired states of a stage, as the API returns them. */
export function desiredStateViews(
  snapshot: KnownVersions & Pick<PipelineSnapshot, 'desiredStates'>,
  stage: Stage,
): DesiredState[] {
  return desiredStatesOf(snapshot, stage.name).map(stored => {
    const { searchedCommit, searchedPromotion, undeployed, value, ...state } =
      stored;
    return { ...state, ...versionsInGit(snapshot, stage, stored) };
  });
}

/** Returns what the version fields have for a target, or for a stage without targets. */
export function findInGit(
  desired: DesiredState[],
  target?: string,
): HeldVersions | undefined {
  const known = desired.filter(
    state =>
      (state.target ?? target) === target &&
      state.error === undefined &&
      (state.freight.length > 0 || state.value !== undefined),
  );
  const state = known.find(({ change }) => change) ?? known[0];
  return state && { freight: state.freight, value: state.value };
}

/** Whether an outside change has replaced the freight in one of the states. */
export function isReplacedIn(
  states: Array<Pick<DesiredState, 'change'>>,
  freight: string,
): boolean {
  return states.some(({ change }) => change?.replaced.includes(freight));
}

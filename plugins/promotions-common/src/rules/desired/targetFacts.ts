import {
  findUnhealthyFreight,
  reportAbout,
  runningOn,
} from '../../execution/lifecycle/targetReports';
import { mainOrigins } from '../../versions';
import {
  DesiredState,
  HeldVersions,
  PipelineSnapshot,
  Stage,
  TargetFacts,
  TargetState,
} from '../../model';
import { desiredStatesOf, isReplacedIn } from './outsideChanges';
import { KnownVersions, versionsInGit } from './versionsHeld';

/** The part of a snapshot from which the three facts follow. */
export type VersionRecords = KnownVersions &
  Pick<PipelineSnapshot, 'targets' | 'desiredStates'>;

/** The desired states of a stage, as the API returns them. */
export function desiredStateViews(
  snapshot: VersionRecords,
  stage: Stage,
): DesiredState[] {
  return desiredStatesOf(snapshot, stage.name).map(stored => {
    const { searchedCommit, searchedPromotion, undeployed, value, ...state } =
      stored;
    return { ...state, ...versionsInGit(snapshot, stage, stored) };
  });
}

/**
 * Returns what was promoted to a target, what git has for it, and what it runs.
 *
 * @param desired - the result of `desiredStateViews`
 */
export function targetFacts(
  snapshot: VersionRecords,
  { stage, target }: { stage: Stage; target: string },
  desired: DesiredState[],
): TargetFacts {
  const inGit = desiredFact(desired, target);
  const state = snapshot.targets.find(
    each => each.stage === stage.name && each.target === target,
  );
  const running = state && runningVersions(stage, state, desired);
  return {
    promoted: {
      freight: snapshot.current
        .filter(entry => entry.stage === stage.name)
        .map(({ freight }) => freight),
    },
    ...(inGit && { desired: inGit }),
    ...(running && { running }),
    ...(state?.imageMatch === 'unconfirmed' && { unconfirmed: true }),
  };
}

/** Returns the desired versions of a target, or of a stage without targets. */
export function desiredFact(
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

function runningVersions(
  stage: Stage,
  state: TargetState,
  desired: DesiredState[],
): HeldVersions | undefined {
  if (state.phase === 'Succeeded' && state.drift && !state.freight) {
    return { freight: [], value: state.value ?? state.revision };
  }
  const inGit = desired.filter(
    it => (it.target ?? state.target) === state.target,
  );
  // An assumed version is reported unchanged after a commit has replaced it.
  const isObsolete = (id: string) =>
    reportAbout(state, id)?.diagnosis?.assumed && isReplacedIn(inGit, id);
  const ids = mainOrigins(stage.freight)
    .flatMap(
      origin =>
        findUnhealthyFreight(state, origin) ?? runningOn(state, origin) ?? [],
    )
    .filter(id => !isObsolete(id));
  return ids.length > 0 ? { freight: [...new Set(ids)] } : undefined;
}

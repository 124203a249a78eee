import type { BoardStage } from '../../api';
import { actualVersion, heldName, mergeHeld } from '../../rules/desired';
import { setNameIn } from '../../versions';
import {
  DesiredState,
  HeldVersions,
  OutsideChange,
  PipelineSnapshot,
} from '../../model';
import { driftedTargets } from './drift';

/**
 * Returns the desired state that an outside change has made differ from the
 * promoted versions. A change that only undid a failed promotion has not.
 */
export function outsideChangeIn({
  current,
  desired = [],
}: Pick<BoardStage, 'current' | 'desired'>):
  | (DesiredState & { change: OutsideChange })
  | undefined {
  const isCurrent = (id: string) => current.some(it => it.freight === id);
  return desired
    .flatMap(({ change, ...state }) => (change ? { ...state, change } : []))
    .find(
      ({ change, freight, value }) =>
        value !== undefined ||
        change.ineffective !== undefined ||
        change.replaced.some(isCurrent) ||
        !freight.every(isCurrent),
    );
}

/** Whether git or a target has another version than the promoted one. */
export function hasDrift(
  stage: Pick<BoardStage, 'current' | 'desired' | 'targets'>,
): boolean {
  return (
    outsideChangeIn(stage) !== undefined || driftedTargets(stage).length > 0
  );
}

/**
 * Returns what git has instead of a promoted version: after an outside change,
 * or before the first promotion.
 */
export function unpromotedInGit(
  stage: Pick<BoardStage, 'current' | 'desired'>,
): HeldVersions | undefined {
  const { current, desired = [] } = stage;
  return outsideChangeIn(stage) ?? mergeHeld(current.length > 0 ? [] : desired);
}

/**
 * Names the promoted, desired and running versions of a stage, for the command
 * line and for agents.
 */
export function namedFacts(
  known: Pick<PipelineSnapshot, 'freight'>,
  stage: BoardStage,
) {
  const { desired, targets } = stage;
  // An earlier backend does not send `actual`.
  const actual = actualVersion(stage, known.freight);
  const nameOf = (held?: HeldVersions) =>
    held && mergeHeld([held]) && heldName(known, held);
  return {
    actual: actual && {
      version:
        actual.value || actual.targets
          ? heldName(known, actual)
          : setNameIn(known, actual.freight),
      source: actual.source,
      unconfirmed: actual.unconfirmed,
    },
    desired: desired?.map(state => {
      const { target, repository, branch, change, error } = state;
      const version = nameOf(state);
      return { target, repository, branch, version, change, error };
    }),
    targets: targets.map(({ name, facts }) => ({
      name,
      promoted: nameOf(facts?.promoted),
      desired: nameOf(facts?.desired),
      running: nameOf(facts?.running),
    })),
  };
}

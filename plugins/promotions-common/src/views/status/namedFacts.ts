import type { BoardStage } from '../../api';
import { actualVersion, heldName, mergeHeld } from '../../rules/desired';
import { setNameIn } from '../../versions';
import { HeldVersions, PipelineSnapshot } from '../../model';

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

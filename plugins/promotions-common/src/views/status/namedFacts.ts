import type { BoardStage } from '../../api';
import { HeldVersions, PipelineSnapshot } from '../../model';
import {
  describeAgreement,
  heldName,
  mergeHeld,
  nameHeadline,
} from '../../serving';

/**
 * Names the versions of a stage, for the command line and for agents.
 */
export function namedFacts(
  known: Pick<PipelineSnapshot, 'freight'>,
  stage: BoardStage,
) {
  const { desired, targets, serving, actual } = stage;
  const nameOf = (held?: HeldVersions) =>
    held && mergeHeld([held]) && heldName(known, held);
  return {
    serving: serving && {
      version: nameHeadline(known, serving),
      source: serving.source,
      agreement: serving.agreement,
      note: describeAgreement(known, serving),
    },
    actual: actual && {
      version: nameHeadline(known, actual),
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

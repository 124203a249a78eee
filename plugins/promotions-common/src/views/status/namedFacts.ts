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
  const { desired, targets, serving, current } = stage;
  const nameOf = (all: HeldVersions[]) => {
    const held = mergeHeld(all);
    return held && heldName(known, held);
  };
  return {
    serving: serving && {
      version: nameHeadline(known, serving),
      source: serving.source,
      agreement: serving.agreement,
      unconfirmed: serving.unconfirmed,
      note: describeAgreement(known, serving),
    },
    desired: desired?.map(state => {
      const { target, repository, branch, change, error } = state;
      const version = nameOf([state]);
      return { target, repository, branch, version, change, error };
    }),
    targets: targets.map(({ name }) => {
      const facts = serving?.facts.filter(it => it.target === name) ?? [];
      return {
        name,
        promoted: nameOf([{ freight: current.map(it => it.freight) }]),
        desired: nameOf(facts.flatMap(it => it.inGit ?? [])),
        running: nameOf(facts.flatMap(it => it.given ?? [])),
      };
    }),
  };
}

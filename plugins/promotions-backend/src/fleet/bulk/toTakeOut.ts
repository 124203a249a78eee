import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  memberDecisions,
  reportAbout,
  suggestRollback,
  versionIn,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  freightOfPromotions,
  promotion,
  Proposal,
  Situation,
} from './proposals';

/**
 * Proposes rollbacks for all bad freight in a stage, and reports bad freight
 * that a rollback cannot remove.
 */
export function toTakeOut(
  here: Situation,
  isBad: (freight: Freight) => boolean,
): Proposal[] {
  const { snapshot } = here;
  const stage = here.stage.name;
  const offered = new Set<string>();
  return snapshot.freight.flatMap((freight): Proposal[] => {
    const { id } = freight;
    const runs = snapshot.current.some(
      it => it.stage === stage && it.freight === id,
    );
    const message = runs
      ? 'No earlier good version in this stage is unaffected. Promote a fixed version.'
      : whyNotGone(here, id);
    if (!message || !isBad(freight)) {
      return [];
    }
    const back = runs && suggestRollback({ ...here, from: id, avoid: isBad });
    if (back) {
      // A set needs only one rollback, however many of its members are bad.
      if (offered.has(back.freight)) {
        return [];
      }
      memberDecisions(back).forEach(own => offered.add(own.freight));
      return [promotion(here, back)];
    }
    const replaces = { id, version: versionIn(snapshot, id) };
    return [{ stage, offer: 'refused', replaces, message }];
  });
}

/** Explains how freight that is not current still affects the stage. */
function whyNotGone(here: Situation, id: string): string | undefined {
  const { snapshot, stage } = here;
  if (freightOfPromotions(here, 'Running').includes(id)) {
    return 'A promotion of this version is running. Abort it, or roll back after it finishes.';
  }
  const targets = snapshot.targets
    .filter(it => it.stage === stage.name && reportAbout(it, id))
    .map(it => it.target)
    .filter(target => stage.targets.some(({ name }) => name === target));
  if (targets.length > 0) {
    return `Not the current version of this stage, but last reported by ${targets.join(
      ', ',
    )}. Check the deployment there.`;
  }
  return freightOfPromotions(here, 'Pending').includes(id)
    ? 'A promotion of this version is pending. Abort it, or reject the version.'
    : undefined;
}

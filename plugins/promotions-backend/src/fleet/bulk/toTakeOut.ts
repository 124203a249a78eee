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

/** The way back from all that is bad in the stage, and what no rollback takes out. */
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
      ? 'No earlier version is good in this stage and free of what you searched for. Promote a fixed version.'
      : whyNotGone(here, id);
    if (!message || !isBad(freight)) {
      return [];
    }
    const back = runs && suggestRollback({ ...here, from: id, avoid: isBad });
    if (back) {
      // A set has one way back, however many of its members are bad.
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

/** Of freight that is not current in the stage. */
function whyNotGone(here: Situation, id: string): string | undefined {
  const { snapshot, stage } = here;
  if (freightOfPromotions(here, 'Running').includes(id)) {
    return 'Its promotion is running. Abort it, or roll back when it has ended.';
  }
  const targets = snapshot.targets
    .filter(it => it.stage === stage.name && reportAbout(it, id))
    .map(it => it.target)
    .filter(target => stage.targets.some(({ name }) => name === target));
  if (targets.length > 0) {
    return `It is not the version of this stage, but the last report of ${targets.join(
      ', ',
    )} names it. Check the deployment there.`;
  }
  return freightOfPromotions(here, 'Pending').includes(id)
    ? 'Its promotion is pending. Abort it, or reject the version.'
    : undefined;
}

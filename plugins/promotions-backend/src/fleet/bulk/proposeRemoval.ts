import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  describeExternal,
  isReplacedOutside,
  memberDecisions,
  readGiven,
  readServing,
  readVersionFacts,
  versionIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { suggestRollback } from '../../planner/pass/rollback/suggestRollback';
import {
  freightOfPromotions,
  promotion,
  Proposal,
  StageContext,
} from './proposals';

/**
 * Proposes rollbacks for all bad freight in a stage, and reports bad freight
 * that a rollback cannot remove.
 */
export function proposeRemoval(
  context: StageContext,
  isBad: (freight: Freight) => boolean,
): Proposal[] {
  const { snapshot } = context;
  const stage = context.stage.name;
  const given = readGiven(snapshot, context.stage).freight;
  const offered = new Set<string>();
  return snapshot.freight.flatMap((freight): Proposal[] => {
    const { id } = freight;
    // A version that no target runs still counts while git has it, because a sync restores it.
    const isPromoted = snapshot.current.some(
      it =>
        it.stage === stage &&
        it.freight === id &&
        !(isReplacedOutside(snapshot, it) && !given.includes(id)),
    );
    const message = isPromoted
      ? 'No earlier good version in this stage is unaffected. Promote a fixed version.'
      : whyStillPresent(context, id, given);
    if (!message || !isBad(freight)) {
      return [];
    }
    const replaces = { id, version: versionIn(snapshot, id) };
    if (context.stage.external) {
      const reason = `${describeExternal(
        context.stage,
      )} Change the version where that tool reads it.`;
      return [{ stage, offer: 'refused', replaces, message: reason }];
    }
    const rollback =
      isPromoted && suggestRollback({ ...context, from: id, avoid: isBad });
    if (rollback) {
      // A set needs only one rollback, however many of its members are bad.
      if (offered.has(rollback.freight)) {
        return [];
      }
      memberDecisions(rollback).forEach(own => offered.add(own.freight));
      return [promotion(context, rollback)];
    }
    return [{ stage, offer: 'refused', replaces, message }];
  });
}

/** Explains how freight that is not current still affects the stage. */
function whyStillPresent(
  context: StageContext,
  id: string,
  given: string[],
): string | undefined {
  const { snapshot, stage } = context;
  if (freightOfPromotions(context, 'Running').includes(id)) {
    return 'A promotion of this version is running. Abort it, or roll back after it finishes.';
  }
  const targets = readServing(readVersionFacts(snapshot, stage)).facts.flatMap(
    ({ target, report }) => (report?.freight === id ? target! : []),
  );
  if (targets.length > 0) {
    return `Not the promoted version of this stage, but last reported by ${targets.join(
      ', ',
    )}. Check the deployment there.`;
  }
  if (given.includes(id)) {
    return 'The stage runs this version, although it is not the promoted one. Promote another version.';
  }
  return freightOfPromotions(context, 'Pending').includes(id)
    ? 'A promotion of this version is pending. Abort it, or reject the version.'
    : undefined;
}

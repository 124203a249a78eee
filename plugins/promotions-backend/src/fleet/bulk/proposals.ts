import {
  BulkRow,
  Decision,
  FreightWithStatus,
  InboxItem,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  EFFECTS,
  freightVersions,
  heldName,
  holdsExactly,
  isStepApprovalId,
  kindOfWarning,
  memberDecisions,
  objectionsTo,
  replacedIn,
  setName,
  setNameIn,
  stageFailures,
  suggestFreight,
  versionsIn,
  findMembership,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { rollbackOffer } from '../../planner/pass/rollback/wayBack';
import { inFlightConflict } from '../../engine/commands/preconditions';
import { findOpenPromotion } from '../../engine/commands/promotions/existingPromotion';

/** A bulk row before permissions are checked. */
export type Proposal = Omit<BulkRow, 'pipeline'>;

/** A stage, evaluated for one actor at one point in time. */
export interface StageContext {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
  actor: string;
}

const OFFERS = {
  Eligible: 'go',
  Waiting: 'request',
  Blocked: 'refused',
} as const;

/** Proposes the same freight as the stage's Promote button. */
export function proposePromotion(context: StageContext): Proposal {
  const next = suggestFreight(context);
  if (!next || next.current) {
    return nothing(context, 'No newer version is recommended.');
  }
  const proposal = promotion(context, next.decision);
  const message = whyNotInBulk(context, next.decision);
  return message && proposal.offer !== 'nothing'
    ? { ...proposal, offer: 'refused', message }
    : proposal;
}

/** Returns why the suggested promotion cannot be part of a bulk action, if it cannot. */
function whyNotInBulk({ snapshot, stage }: StageContext, decision: Decision) {
  const train = findMembership(snapshot, stage.name);
  if (train) {
    return `${stage.name} is in the train “${train.title}”.`;
  }
  const members = memberDecisions(decision);
  const failures = stageFailures(snapshot, stage);
  // As for policies, a set counts as failed only if all of its members have
  // failed, because one new member may fix the others.
  if (members.every(own => failures.some(it => it.freight === own.freight))) {
    return "This version failed in this stage. To retry, promote it from the component's tab.";
  }
  // Of the objections that `EFFECTS` excludes from bulk actions, a suggested
  // version can only have this one, so one message is enough.
  return members
    .flatMap(({ warnings = [] }) => warnings)
    .some(it => EFFECTS[kindOfWarning(it)].bulk === 'no')
    ? "This version contains a rolled-back artifact. If it fixes the problem, promote it from the component's tab."
    : undefined;
}

/** Proposes the same rollback as the component's tab. */
export function proposeRollback(context: StageContext): Proposal {
  const { rollback, noWayBack } = rollbackOffer(context);
  return rollback
    ? promotion(context, rollback)
    : {
        stage: context.stage.name,
        offer: 'refused',
        message: noWayBack.message,
      };
}

/** Proposes the stage's pending approvals from the inbox. */
export function proposeApprovals(
  context: StageContext,
  inbox: InboxItem[],
): Proposal[] {
  return inbox
    .filter(({ stage }) => stage === context.stage.name)
    .map(item => ({
      ...change(context, item.decision),
      offer: 'go',
      gates: item.gates,
      ...(item.gates.some(isStepApprovalId) && setMembers(item)),
    }));
}

/**
 * An approval step is answered once, so its row covers all members of the set.
 */
function setMembers(item: InboxItem): Pick<Proposal, 'with' | 'message'> {
  const others = (item.with ?? []).map(({ freight }) => freight);
  return {
    with: others.map(({ id }) => id),
    ...(others.length > 0 && {
      message: `Your decision applies to ${setName([
        item.freight,
        ...others,
      ])}.`,
    }),
  };
}

/**
 * Proposes rejecting the stage's pending freight, or else the freight that
 * would be promoted next.
 */
export function proposeStageRejection(context: StageContext): Proposal[] {
  const { snapshot } = context;
  const pending = freightOfPromotions(context, 'Pending');
  if (pending.length > 0) {
    return proposeRejection(
      snapshot.freight.filter(({ id }) => pending.includes(id)),
      context,
    );
  }
  const next = suggestFreight(context);
  return next && !next.current
    ? proposeRejection([next.freight], context)
    : [nothing(context, 'No newer version.')];
}

/** @param context - Optional. Defaults to the whole pipeline. */
export function proposeRejection(
  freight: FreightWithStatus[],
  context?: StageContext,
): Proposal[] {
  const names = freightVersions(freight);
  const isRejected = (item: FreightWithStatus) =>
    context
      ? objectionsTo(context.snapshot, context.stage, item).some(
          ({ kind }) => kind === 'rejected',
        )
      : item.status.rejections.some(({ stage }) => !stage);
  return freight.map((item, index) => ({
    stage: context?.stage.name,
    freight: { id: item.id, version: names[index] },
    ...(isRejected(item)
      ? { offer: 'nothing', message: 'Already rejected.' }
      : { offer: 'go' }),
  }));
}

export function freightOfPromotions(
  { snapshot, stage }: StageContext,
  phase: 'Pending' | 'Running',
): string[] {
  return snapshot.promotions
    .filter(it => it.stage === stage.name && it.phase === phase)
    .flatMap(it => it.freight);
}

export function nothing({ stage }: StageContext, message: string): Proposal {
  return { stage: stage.name, offer: 'nothing', message };
}

export function promotion(context: StageContext, decision: Decision): Proposal {
  const message = inFlightConflict(
    context.snapshot,
    decision.stage,
    memberDecisions(decision).map(own => own.freight),
  );
  return {
    ...change(context, decision),
    ...(findOpenPromotion(context.snapshot, decision)
      ? nothing(context, 'A promotion is already pending or running.')
      : { offer: message ? 'refused' : OFFERS[decision.verdict], message }),
  };
}

function change(
  { snapshot }: StageContext,
  decision: Decision,
): Omit<Proposal, 'offer'> {
  const { stage, freight: id } = decision;
  const origin = snapshot.freight.find(it => it.id === id)?.origin;
  const promoted = snapshot.current.filter(it => it.stage === stage);
  const current = promoted.find(it => it.origin === origin)?.freight;
  const held = replacedIn(snapshot, stage, [id]);
  const [version, before] = versionsIn(snapshot, [id, current ?? id]);
  return {
    stage,
    decision,
    freight: {
      id,
      version: decision.with
        ? setNameIn(
            snapshot,
            memberDecisions(decision).map(own => own.freight),
          )
        : version,
    },
    replaces: current ? { id: current, version: before } : undefined,
    actual: holdsExactly(held, current ? [current] : [])
      ? undefined
      : heldName(snapshot, held),
    seen: promoted.map(it => it.freight),
  };
}

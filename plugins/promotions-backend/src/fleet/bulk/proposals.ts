import {
  BulkRow,
  Decision,
  FreightWithStatus,
  InboxItem,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  freightVersions,
  isStepApprovalId,
  memberDecisions,
  PipelineSnapshot,
  setName,
  setNameIn,
  stageFailures,
  suggestFreight,
  suggestRollback,
  versionsIn,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { whyUnsettled } from '../../engine/commands/unseen';
import { openPromotion } from '../../engine/commands/promotions/existingPromotion';

/** A bulk row before permissions are checked. */
export type Proposal = Omit<BulkRow, 'pipeline'>;

/** A stage, evaluated for one actor at one point in time. */
export interface Situation {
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
export function toPromote(here: Situation): Proposal {
  const next = suggestFreight(here);
  if (!next || next.current) {
    return nothing(here, 'No newer version is recommended.');
  }
  const proposal = promotion(here, next.decision);
  const failures = stageFailures(here.snapshot, here.stage);
  // Same rule as for policies: one new member may fix the others.
  const hasFailed = memberDecisions(next.decision).every(own =>
    failures.some(({ freight }) => freight === own.freight),
  );
  return hasFailed && proposal.offer !== 'nothing'
    ? {
        ...proposal,
        offer: 'refused',
        message:
          "This version failed in this stage. To retry, promote it from the component's tab.",
      }
    : proposal;
}

/** Proposes the same rollback as the component's tab. */
export function toRollBack(here: Situation): Proposal {
  const back = suggestRollback(here);
  return back
    ? promotion(here, back)
    : {
        stage: here.stage.name,
        offer: 'refused',
        message: 'No earlier good version in this stage.',
      };
}

/** Proposes the stage's pending approvals from the inbox. */
export function toDecide(here: Situation, inbox: InboxItem[]): Proposal[] {
  return inbox
    .filter(({ stage }) => stage === here.stage.name)
    .map(item => ({
      ...change(here, item.decision),
      offer: 'go',
      gates: item.gates,
      ...(item.gates.some(isStepApprovalId) && wholeSet(item)),
    }));
}

/**
 * An approval step is answered once, so its row covers all members of the set.
 */
function wholeSet(item: InboxItem): Pick<Proposal, 'with' | 'message'> {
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
export function toKeepOut(here: Situation): Proposal[] {
  const { snapshot, stage } = here;
  const pending = freightOfPromotions(here, 'Pending');
  if (pending.length > 0) {
    return toReject(
      snapshot.freight.filter(({ id }) => pending.includes(id)),
      stage.name,
    );
  }
  const next = suggestFreight(here);
  return next && !next.current
    ? toReject([next.freight], stage.name)
    : [nothing(here, 'No newer version.')];
}

/** @param stage - Optional. Defaults to the whole pipeline. */
export function toReject(
  freight: FreightWithStatus[],
  stage?: string,
): Proposal[] {
  const names = freightVersions(freight);
  return freight.map(({ id, status }, index) => ({
    stage,
    freight: { id, version: names[index] },
    ...(status.rejections.some(it => !it.stage || it.stage === stage)
      ? { offer: 'nothing', message: 'Already rejected.' }
      : { offer: 'go' }),
  }));
}

export function freightOfPromotions(
  { snapshot, stage }: Situation,
  phase: 'Pending' | 'Running',
): string[] {
  return snapshot.promotions
    .filter(it => it.stage === stage.name && it.phase === phase)
    .flatMap(it => it.freight);
}

export function nothing({ stage }: Situation, message: string): Proposal {
  return { stage: stage.name, offer: 'nothing', message };
}

export function promotion(here: Situation, decision: Decision): Proposal {
  const message = whyUnsettled(
    here.snapshot,
    decision.stage,
    memberDecisions(decision).map(own => own.freight),
  );
  return {
    ...change(here, decision),
    ...(openPromotion(here.snapshot, decision)
      ? nothing(here, 'A promotion is already pending or running.')
      : { offer: message ? 'refused' : OFFERS[decision.verdict], message }),
  };
}

function change(
  { snapshot }: Situation,
  decision: Decision,
): Omit<Proposal, 'offer'> {
  const { stage, freight: id } = decision;
  const origin = snapshot.freight.find(it => it.id === id)?.origin;
  const running = snapshot.current.filter(it => it.stage === stage);
  const current = running.find(it => it.origin === origin)?.freight;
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
    seen: running.map(it => it.freight),
  };
}

import { compareInstants } from '../../lib/time/instant';
import { PipelineSnapshot, Promotion } from '../../model';
import { snapshotIndex } from '../lookup/SnapshotIndex';
import { isRollbackPromotion } from '../../versions/rollbackPromotion';
import { Effects, EFFECTS } from './effects';
import { toWarnings } from './messages';
import { Objection, objectionsTo } from './objections';
import { memberDecisions } from '../memberDecisions';

const STOPS: Record<Effects['stops'], (promotion: Promotion) => boolean> = {
  all: () => true,
  // Includes a pending automatic rollback, so that the policy can choose another version.
  started: it => it.startedAt !== undefined || it.rollbackOf !== undefined,
  allButUserRollbacks: it =>
    !isRollbackPromotion(it) || it.trigger === 'policy',
  allButRollbacks: it => !isRollbackPromotion(it),
  automatic: it => !isRollbackPromotion(it) && it.trigger === 'policy',
  none: () => false,
};

/**
 * Whether something happened after a promotion was requested.
 *
 * @param wasKnown - Decides if both happened at the same instant, as in one pass.
 */
export function isAfterRequest(
  { createdAt }: Promotion,
  at: string,
  wasKnown: boolean,
): boolean {
  const order = compareInstants(at, createdAt);
  return order > 0 || (order === 0 && !wasKnown);
}

/** Whether an objection stops a promotion that has not landed. */
export function stops({ kind }: Objection, promotion: Promotion): boolean {
  return STOPS[EFFECTS[kind].stops](promotion);
}

/** Returns the objections that have arisen since a promotion was requested. */
export function objectionsSince(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
): Objection[] {
  const index = snapshotIndex(snapshot);
  const stage = index.stage(promotion.stage);
  return promotion.freight
    .flatMap(id => index.freight(id) ?? [])
    .flatMap(member => (stage ? objectionsTo(snapshot, stage, member) : []))
    .filter(
      it =>
        it.at !== undefined &&
        isAfterRequest(promotion, it.at, wasWarned(promotion, it)) &&
        !overwritesEarlierCommit(promotion, it),
    );
}

/**
 * Whether a user's promotion overwrites a revert that was committed in its own stage before the
 * request. That is allowed even if Promotions noticed the commit only afterwards. Reverts in
 * other stages are not judged by the commit date, which can be long before the push.
 */
function overwritesEarlierCommit(
  promotion: Promotion,
  { stage, rollback }: Objection,
): boolean {
  return (
    promotion.trigger !== 'policy' &&
    stage === promotion.stage &&
    rollback?.kind === 'git' &&
    !isAfterRequest(promotion, rollback.requestedAt ?? rollback.at, false)
  );
}

function wasWarned({ decision }: Promotion, objection: Objection) {
  const [own] = toWarnings([objection]);
  return memberDecisions(decision)
    .flatMap(({ warnings = [] }) => warnings)
    .some(({ kind, stage }) => kind === own?.kind && stage === own.stage);
}

/** Returns the objection that stops an open promotion now. */
export function stoppingObjection(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
): Objection | undefined {
  const landing = promotion.landing?.state;
  const objection = firstObjection(snapshot, promotion);
  // If the promotion may already have changed the stage, only a rejection still stops it,
  // because a user has explicitly asked to block the version.
  const isTooLate =
    landing === 'landed' ||
    (landing === 'possible' && objection?.kind !== 'rejected');
  return isTooLate ? undefined : objection;
}

/** Returns the most serious objection since the request, however far it has landed. */
export function firstObjection(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
): Objection | undefined {
  return (
    rejectionSinceStart(snapshot, promotion) ??
    objectionsSince(snapshot, promotion).find(it => stops(it, promotion))
  );
}

/**
 * Finds a rejection that affects a running promotion: of the version, or at an approval gate
 * that the promotion met at its start. Gates that it overrode or skipped do not count. Uses the
 * promotion's own environment, even if the document has moved the stage since.
 */
function rejectionSinceStart(
  snapshot: PipelineSnapshot,
  { stage: name, environment, decision, startedAt }: Promotion,
): Objection | undefined {
  if (startedAt === undefined) {
    return undefined;
  }
  const index = snapshotIndex(snapshot);
  const [rejection] = memberDecisions(decision).flatMap<{
    at: string;
    by: string;
    reason?: string;
    comment?: string;
  }>(member => {
    const freight = index.freight(member.freight);
    const approved = member.requirements
      .filter(({ status, approval }) => status === 'Met' && approval)
      .map(({ id }) => id);
    return (
      (freight && index.rejections().find({ name, environment }, freight)) ??
      index
        .approvals(name, member.freight)
        .filter(it => it.decision === 'reject' && approved.includes(it.gate))
        .filter(({ at }) => compareInstants(at, startedAt) >= 0)
    );
  });
  if (!rejection) {
    return undefined;
  }
  const { at, by, comment, reason = comment } = rejection;
  return { kind: 'rejected', at, by, reason };
}

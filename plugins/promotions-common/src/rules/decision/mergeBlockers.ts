import {
  PipelineSnapshot,
  MergeBlocker,
  Promotion,
  RequirementKind,
  REQUIREMENT_KINDS,
  REQUIREMENT_TRAITS,
} from '../../model';
import { listAccessProblems } from '../gates/access';
import { isRollbackPromotion } from '../../versions/rollbackPromotion';
import { FreightEvaluator, stageEvaluators } from './evaluate';
import { nextChange } from './instants';
import {
  INVALID_RULE,
  MISSING_RULES,
  whyRulesAreMissing,
} from './missingRules';
import { snapshotIndex } from '../lookup/SnapshotIndex';
import { memberDecisions } from '../memberDecisions';
import { decideTogether } from './together';
import { awaitsUpstream, UPSTREAM_WAIT } from './upstreamWait';

/** Names no stage, because the pull request and every reader of this stage show it. */
const UPSTREAM_FAILURE =
  'The version has failed in another stage, and is not known to have recovered.';

const FAILURE_KINDS = REQUIREMENT_KINDS.filter(
  kind => REQUIREMENT_TRAITS[kind].reportsFailure,
);

type ClosedGates = { blockers: MergeBlocker[]; nextChangeAt: string | null };

/**
 * Returns the freezes, closed windows and upstream failures that keep the pull requests of a
 * running promotion from being merged, and when that can change. Rules that
 * cannot be evaluated block it too. Nothing blocks a rollback that has started.
 */
export function mergeBlockers(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  now: Date,
): ClosedGates {
  if (isRollbackPromotion(promotion)) {
    return { blockers: [], nextChangeAt: null };
  }
  const missing = whyRulesAreMissing(snapshot, promotion);
  if (missing) {
    return {
      blockers: [{ gate: MISSING_RULES, message: missing }],
      nextChangeAt: null,
    };
  }
  // An invalid rule blocks the merge, because it may be this stage's freeze or approval.
  const invalid = listAccessProblems(snapshot, promotion.stage).find(
    ({ cause }) => cause === 'rule',
  );
  if (invalid) {
    return {
      blockers: [{ gate: INVALID_RULE, message: invalid.message }],
      nextChangeAt: null,
    };
  }
  // A pull request can stay open for days, in which the version can fail upstream.
  const closed = listClosedGates(snapshot, promotion, now, FAILURE_KINDS);
  const index = snapshotIndex(snapshot);
  const stage = index.stage(promotion.stage)!;
  const members = promotion.freight.flatMap(id => index.freight(id) ?? []);
  const decision =
    members.length > 0 && decideTogether({ snapshot, stage, members, now });
  // If a gate reports the upstream failure, that gate and its override decide about the merge.
  // Add the built-in wait only if there is no such gate.
  const isHeld =
    decision &&
    !decision.requirements.some(
      it => FAILURE_KINDS.includes(it.kind) && it.status !== 'Met',
    ) &&
    awaitsUpstream(promotion, decision);
  const held = { gate: UPSTREAM_WAIT, message: UPSTREAM_FAILURE };
  return isHeld ? { ...closed, blockers: [...closed.blockers, held] } : closed;
}

/**
 * Evaluates the freezes and windows of a release that has started, with or without a promotion.
 *
 * @param otherKinds - further kinds of requirement to evaluate
 */
export function listClosedGates(
  snapshot: PipelineSnapshot,
  promotion: Pick<Promotion, 'stage' | 'freight'> & Partial<Promotion>,
  now: Date,
  otherKinds: RequirementKind[] = [],
): ClosedGates {
  const index = snapshotIndex(snapshot);
  const stage = index.stage(promotion.stage)!;
  // Collect the overrides that the promotion started with. Its plan is fixed, so a later edit
  // of the document does not make them stale.
  const usedAtStart = (
    promotion.decision ? memberDecisions(promotion.decision) : []
  ).flatMap(member => member.requirements.map(({ override }) => override?.id));
  const requirements = promotion.freight
    .flatMap(id => index.freight(id) ?? [])
    .flatMap(freight =>
      new FreightEvaluator(
        stageEvaluators(index, stage, freight),
        freight,
        promotion.requestedBy,
        it =>
          (promotion.id !== undefined && it.promotionId === promotion.id) ||
          usedAtStart.includes(it.id),
      ).requirementsOfKinds(['freeze', 'window', ...otherKinds], now.getTime()),
    );
  // The members of a set share their gates.
  const messages = new Map(
    requirements
      .filter(({ status }) => status === 'Waiting' || status === 'Unmet')
      .map(({ id, kind, message }) => [
        id,
        FAILURE_KINDS.includes(kind) ? UPSTREAM_FAILURE : message,
      ]),
  );
  return {
    blockers: [...messages].map(([gate, message]) => ({ gate, message })),
    nextChangeAt: nextChange(requirements),
  };
}

import {
  Draft,
  compareInstants,
  PipelineSnapshot,
  isInGroup,
  isRollbackPromotion,
  rolledBackBy,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Promotion,
  RequestStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { findProblemEnd } from '../findings/alarms';
import { draftFindings } from '../findings/stageFindings';
import { stageFacts } from '../findings/collectFacts';

/** Whether the problem can end by itself. */
function isTransient(finding: Draft): boolean {
  return findProblemEnd(finding) === 'recovery' || finding.kind === 'stalled';
}

/** Neither a failure nor unknown health is a recovery. */
function isUnrecovered(finding: Draft): boolean {
  return (
    isTransient(finding) ||
    isInGroup(finding, 'failedRun') ||
    finding.kind === 'healthUnknown'
  );
}

/** Follows the problem for which a user has requested a rollback. */
export function trackRecovery(
  snapshot: PipelineSnapshot,
  promotion: Promotion,
  now: Date,
): Pick<RequestStatus, 'hadProblem' | 'recoveredAt'> {
  const { request, rollbackOf, createdAt } = promotion;
  const at = now.toISOString();
  const stage = snapshot.pipeline.stages.find(s => s.name === promotion.stage);
  const isNew =
    !request &&
    createdAt === at &&
    isRollbackPromotion(promotion) &&
    rollbackOf === undefined;
  if (!stage || !(isNew || request?.hadProblem)) {
    return {};
  }
  // A request can stall too, which says nothing about the stage.
  const promotions = snapshot.promotions.filter(it => it.phase !== 'Pending');
  const facts = stageFacts({ ...snapshot, promotions }, stage);
  const findings = draftFindings(facts, now);
  if (isNew) {
    return findings.some(isTransient) ? { hadProblem: true } : {};
  }
  const hasRecovered =
    !findings.some(isUnrecovered) &&
    rolledBackBy(promotion).every(id =>
      facts.current.some(({ freight }) => freight === id),
    );
  const recoveredAt = hasRecovered ? (request?.recoveredAt ?? at) : undefined;
  return { hadProblem: true, recoveredAt };
}

/** An approval or an override after the recovery confirms the rollback. */
export function isOutdatedByRecovery(
  { approvals, overrides }: PipelineSnapshot,
  { stage, freight }: Promotion,
  recoveredAt: string | undefined,
): boolean {
  return (
    recoveredAt !== undefined &&
    ![...approvals.filter(it => it.decision === 'approve'), ...overrides].some(
      it =>
        it.stage === stage &&
        freight.includes(it.freight) &&
        compareInstants(it.at, recoveredAt) > 0,
    )
  );
}

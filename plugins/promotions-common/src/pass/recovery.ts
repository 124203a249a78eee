import { DOWN } from '../findings/Draft';
import { stageFacts } from '../findings/stageFacts';
import { draftFindings } from '../findings/stageFindings';
import { compareInstants } from '../lib/time/instant';
import {
  FindingKind,
  PipelineSnapshot,
  Promotion,
  RequestStatus,
} from '../model';
import { isRollbackPromotion, rolledBackBy } from '../rules/rollbackMarks';

/** The problems that can end by themselves. */
const TRANSIENT: FindingKind[] = [...DOWN, 'notHealthyYet', 'stalled'];

/** Neither a failure nor unknown health is a recovery. */
const UNRECOVERED: FindingKind[] = [
  ...TRANSIENT,
  'healthUnknown',
  'deployFailed',
  'verificationFailed',
  'tasksFailed',
];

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
  const facts = stageFacts({ ...snapshot, promotions, waits: [] }, stage);
  const kinds = draftFindings(facts, now).map(({ kind }) => kind);
  if (isNew) {
    return kinds.some(it => TRANSIENT.includes(it)) ? { hadProblem: true } : {};
  }
  const hasRecovered =
    !kinds.some(it => UNRECOVERED.includes(it)) &&
    rolledBackBy(promotion).every(id =>
      facts.current.some(({ freight }) => freight === id),
    );
  const recoveredAt = hasRecovered ? request?.recoveredAt ?? at : undefined;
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

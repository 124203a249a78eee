import { useApi } from '@backstage/core-plugin-api';
import { NotFoundError } from '@backstage/errors';
import {
  Board,
  BoardStage,
  Decision,
  FreightWithStatus,
  InboxItem,
  Promotion,
  PromotionDetails,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import { findingsOf } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { Polled, usePolling } from '../../data/usePolling';
import { useSignalledRefresh } from '../../data/useSignalledRefresh';
import { findStage } from '../../model/findStage';
import { companionsIn, fetchJointDecision } from '../../model/freightSets';
import { isInProgress, releaseOf } from '../../model/release';

const POLL_INTERVAL_MS = 3000;
/** Number of a stage's promotions that are searched for one that has ended. */
const RECENT_PROMOTIONS = 20;

/** Versions on their way to a stage, whether or not they were requested. */
export interface RequestSubject {
  pipelineId: string;
  stage: string;
  /** IDs of some or all members of the set. */
  freight: string[];
}

export interface RequestState {
  board: Board;
  stage: BoardStage;
  /** The members of the set, and the versions that the stage refers to. */
  freight: FreightWithStatus[];
  /** The request, or the promotion that it has become. */
  promotion?: Promotion;
  /** Whether a policy promotes the versions once they are approved. */
  isAutomatic: boolean;
  /** Whether the versions are being promoted, or have been. */
  hasStarted: boolean;
  /** The current decision, or the recorded one once it has started. */
  decision: Decision;
  /** The approvals that its running steps wait for. */
  stepApprovals: Decision[];
  planChange?: PromotionDetails['planChange'];
  /** The user's pending approvals in the stage. */
  inbox: InboxItem[];
}

/** Polls everything that the request view shows, until its release has ended. */
export function useRequest(
  subject: RequestSubject,
  enabled = true,
): Polled<RequestState> {
  const api = useApi(promotionsApiRef);
  const polled = usePolling({
    key: JSON.stringify(subject),
    enabled,
    load: () => loadRequest(api, subject),
    interval: data => (data && hasEnded(data) ? undefined : POLL_INTERVAL_MS),
  });
  useSignalledRefresh(subject.pipelineId, polled.refresh);
  return polled;
}

function hasEnded({ promotion }: RequestState): boolean {
  return (
    promotion !== undefined && !isInProgress(releaseOf(promotion).outcome.state)
  );
}

async function loadRequest(
  api: PromotionsApi,
  subject: RequestSubject,
): Promise<RequestState> {
  const { pipelineId, freight: given } = subject;
  const [board, inbox] = await Promise.all([
    api.getBoard(pipelineId, { freightLimit: 1 }),
    // A user can view a request without being allowed to list approvals.
    api.listInbox({ pipeline: pipelineId }).catch(() => undefined),
  ]);
  const stage = findStage(board, subject.stage);
  if (!stage) {
    throw new NotFoundError(`Stage ${subject.stage} not found.`);
  }
  const progress = await progressOf(api, subject, stage);
  const { promotion, hasStarted } = progress;
  const ids = promotion?.freight ?? [
    ...new Set([...given, ...(companionsIn(stage.suggestion, given[0]) ?? [])]),
  ];
  const known = [...board.freight, ...(board.namedFreight ?? [])];
  const [decision, details, ...older] = await Promise.all([
    hasStarted && promotion
      ? promotion.decision
      : fetchDecision(
          api,
          { pipelineId, stage: stage.name, freight: ids },
          promotion,
        ),
    promotion?.request?.outdatedBy === 'plan'
      ? api.getPromotion(promotion.id)
      : undefined,
    ...ids
      .filter(id => !known.some(it => it.id === id))
      .map(id => api.getFreight(pipelineId, id)),
  ]);
  if (!decision) {
    throw new NotFoundError(`Stage ${stage.name} has no decision.`);
  }
  return {
    ...progress,
    board,
    stage,
    freight: [...known, ...older.flatMap(it => it ?? [])],
    decision,
    stepApprovals: (stage.asks ?? []).filter(it => ids.includes(it.freight)),
    planChange: details?.planChange,
    inbox: inbox?.items.filter(it => it.stage === stage.name) ?? [],
  };
}

/**
 * Finds the open or latest promotion of the versions. Ignores a successful one
 * if the stage has since moved on to other versions.
 */
async function progressOf(
  api: PromotionsApi,
  { pipelineId, freight: ids }: RequestSubject,
  stage: BoardStage,
): Promise<Pick<RequestState, 'promotion' | 'isAutomatic' | 'hasStarted'>> {
  const hasAll = (it?: { freight: string[] }) =>
    ids.every(id => it?.freight.includes(id));
  const isMember = ({ freight }: { freight: string }) => ids.includes(freight);
  const open = [...stage.queue, stage.promotion].find(hasAll);
  if (open) {
    const hasStarted = open.phase !== 'Pending';
    return { promotion: open, isAutomatic: false, hasStarted };
  }
  const isAtStep = stage.asks?.some(isMember) ?? false;
  if (
    !isAtStep &&
    findingsOf(stage).some(it => it.kind === 'needsApproval' && hasAll(it))
  ) {
    return { isAutomatic: true, hasStarted: false };
  }
  const { items } = await api.listPromotions(pipelineId, {
    stage: stage.name,
    limit: RECENT_PROMOTIONS,
  });
  const last = items.find(hasAll);
  const hasSucceeded = last?.phase === 'Succeeded';
  const hasStarted = hasSucceeded && (isAtStep || stage.current.some(isMember));
  return {
    promotion: hasStarted || !hasSucceeded ? last : undefined,
    isAutomatic: false,
    hasStarted,
  };
}

/**
 * Fetches the decision for the versions. Without a pending request, it passes
 * `forApprovers`, because the backend would otherwise treat the viewer as the
 * requester.
 */
function fetchDecision(
  api: PromotionsApi,
  subject: RequestSubject,
  promotion: Promotion | undefined,
) {
  const options =
    promotion?.phase === 'Pending'
      ? undefined
      : { forApprovers: true as const };
  return fetchJointDecision(api, subject.pipelineId, subject, options);
}

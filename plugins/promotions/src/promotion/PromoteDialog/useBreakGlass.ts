import { useState } from 'react';
import { toError } from '@backstage/errors';
import { useApi } from '@backstage/core-plugin-api';
import {
  CreatePromotionResponse,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { isConflict, isRefusal } from '../../data/errorKind';
import { newIdempotencyKey } from '../../data/idempotencyKey';
import { overrideOptions, withPreview } from '../../model/overrides';
import {
  asPreviewed,
  fetchJointDecision,
  forceFor,
  isDecisionFor,
  jointPlan,
} from '../../model/freightSets';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { usePolling } from '../../data/usePolling';

const POLL_INTERVAL_MS = 3000;

export interface BreakGlass {
  /** The current decision. Undefined while loading. */
  decision?: Decision;
  loadError?: Error;
  /** The chosen gates that still need an override. */
  gates: string[];
  /** The dry run of the promotion with these overrides. */
  preview?: CreatePromotionResponse;
  isPreviewing: boolean;
  /** The promotion was refused despite the overrides, and none was recorded. */
  stillBlocked: boolean;
  error?: Error;
  busy: boolean;
  submit(input: OverrideInput): Promise<void>;
}

interface OverrideInput {
  reason: string;
  /**
   * If set, creates an override for others to use. Otherwise promotes immediately.
   */
  scope?: { expiresAt: string; promotionId?: string };
}

/**
 * Overrides gates and, if the user is permitted, promotes in the same request.
 */
export function useBreakGlass(options: {
  pipelineId: string;
  stage: string;
  freight: string;
  /** IDs of the other freight in the set. */
  with?: string[];
  mayPromote: boolean;
  /** IDs of the gates that the user has selected. */
  chosen: ReadonlySet<string> | undefined;
  /** The board's suggestion for the stage. */
  suggestion?: Decision;
  /** IDs of the stage's current freight as displayed to the user. */
  seen: string[];
  rollback: boolean | undefined;
  outsideTrain?: true;
  /** Whether the override of the pending request has been declined. */
  isDeclined: boolean;
  /** `response` is undefined if nothing was promoted. */
  onDone(response: CreatePromotionResponse | undefined): void;
}): BreakGlass {
  const { pipelineId, stage, freight, with: others, seen, onDone } = options;
  const { outsideTrain } = options;
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const [idempotencyKey] = useState(newIdempotencyKey);
  const [stillBlocked, setStillBlocked] = useState(false);
  const [error, setError] = useState<Error>();
  const [busy, setBusy] = useState(false);
  const polled = usePolling({
    key: `${pipelineId} ${stage} ${freight}`,
    load: async () => {
      if (others && options.mayPromote) {
        const request = {
          stage,
          freight,
          with: others,
          outsideTrain,
          dryRun: true,
        };
        return (await api.createPromotion(pipelineId, request)).decision;
      }
      const { suggestion } = options;
      const ids = [freight, ...(others ?? [])];
      // The backend evaluates single versions as a set only once that set is
      // requested. Until then, the board's suggestion has the decision for the set.
      return suggestion?.with && isDecisionFor(suggestion, ids)
        ? suggestion
        : fetchJointDecision(api, pipelineId, { stage, freight: ids });
    },
    interval: POLL_INTERVAL_MS,
    same: (a, b) =>
      JSON.stringify({ ...a, at: '' }) === JSON.stringify({ ...b, at: '' }),
  });
  const { data, refresh } = polled;
  // Send the plan that the user saw first, so that the request fails if the
  // pipeline is edited while the dialog is open. That conflict informs the user of
  // the edit, so the next attempt sends the latest plan.
  const [firstPlan, setFirstPlan] = useState<string>();
  const [hadConflict, setHadConflict] = useState(false);
  const latestPlan = data && jointPlan(data);
  if (latestPlan && !firstPlan) {
    setFirstPlan(latestPlan);
  }
  const plan = hadConflict ? latestPlan : firstPlan;
  // Likewise, the request must fail if another user declines the override while
  // the dialog is open. So only a decline from before it opened counts as known.
  const [isRenewal] = useState(options.isDeclined);

  const gates = (data ? overrideOptions(data).choices : [])
    .map(({ id }) => id)
    .filter(id => options.chosen?.has(id));
  const target = { stage, freight, with: others };
  const request = {
    ...target,
    seen,
    rollback: options.rollback,
    outsideTrain,
    ...forceFor(data),
    override: gates,
    request: true,
    ...(isRenewal && { requestOverride: true }),
  };
  const previewed = usePolling({
    key: gates.join(),
    revision: data?.at,
    enabled: options.mayPromote && gates.length > 0,
    load: () =>
      api.createPromotion(pipelineId, {
        ...request,
        reason: 'Preview',
        dryRun: true,
      }),
  });
  const preview = previewed.data;

  const submit: BreakGlass['submit'] = async ({ reason, scope }) => {
    setBusy(true);
    setError(undefined);
    setStillBlocked(false);
    try {
      if (scope) {
        await api.overrideGates(pipelineId, {
          ...target,
          reason,
          plan,
          gates,
          ...scope,
        });
        onDone(undefined);
      } else {
        const { expect } = asPreviewed(preview ?? {});
        onDone(
          await api.createPromotion(
            pipelineId,
            { ...request, reason, plan, expect },
            { idempotencyKey },
          ),
        );
      }
      track('override', { pipelineId, stage });
    } catch (e) {
      if (isRefusal(e) && e.decision.verdict === 'Blocked') {
        setStillBlocked(true);
      } else {
        setError(toError(e));
      }
      if (isConflict(e)) {
        setHadConflict(true);
      }
      setBusy(false);
      refresh();
      previewed.refresh();
    }
  };

  return {
    decision: preview && data ? withPreview(data, preview.decision) : data,
    loadError: data ? undefined : polled.error,
    gates,
    preview,
    isPreviewing: previewed.loading,
    stillBlocked,
    error,
    busy,
    submit,
  };
}

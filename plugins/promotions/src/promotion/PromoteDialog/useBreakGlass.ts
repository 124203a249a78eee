import { useState } from 'react';
import { toError } from '@backstage/errors';
import { useApi } from '@backstage/core-plugin-api';
import {
  CreatePromotionResponse,
  Decision,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { isConflict, isRefusal } from '../../data/errorKind';
import { newIdempotencyKey } from '../../data/idempotencyKey';
import { withRefusal } from '../../model/overrides';
import {
  fetchJointDecision,
  forceFor,
  isDecisionFor,
} from '../../model/freightSets';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { usePolling } from '../../data/usePolling';

const POLL_INTERVAL_MS = 3000;

export interface BreakGlass {
  /** The current decision. Undefined while loading. */
  decision?: Decision;
  loadError?: Error;
  /** The promotion was refused despite the overrides, and none was recorded. */
  stillBlocked: boolean;
  error?: Error;
  busy: boolean;
  submit(input: OverrideInput): Promise<void>;
}

export interface OverrideInput {
  gates: string[];
  reason: string;
  /** Whether the button promised a request, which then must not start at once. */
  willWait?: boolean;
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
  /** The board's suggestion for the stage. */
  suggestion?: Decision;
  /** IDs of the stage's current freight as displayed to the user. */
  seen: string[];
  rollback: boolean | undefined;
  /** Whether the override of the pending request has been declined. */
  isDeclined: boolean;
  /** `response` is undefined if nothing was promoted. */
  onDone(response: CreatePromotionResponse | undefined): void;
}): BreakGlass {
  const { pipelineId, stage, freight, with: others, seen, onDone } = options;
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const [idempotencyKey] = useState(newIdempotencyKey);
  const [refusal, setRefusal] = useState<Decision>();
  const [error, setError] = useState<Error>();
  const [busy, setBusy] = useState(false);
  const polled = usePolling({
    key: `${pipelineId} ${stage} ${freight}`,
    load: async () => {
      if (others && options.mayPromote) {
        const request = { stage, freight, with: others, dryRun: true };
        return (await api.createPromotion(pipelineId, request)).decision;
      }
      const { suggestion } = options;
      const ids = [freight, ...(others ?? [])];
      // Members queried individually are evaluated as a set only once they are
      // queued as one.
      return suggestion?.with && isDecisionFor(suggestion, ids)
        ? suggestion
        : fetchJointDecision(api, pipelineId, { stage, freight: ids });
    },
    interval: POLL_INTERVAL_MS,
    same: (a, b) =>
      JSON.stringify({ ...a, at: '' }) === JSON.stringify({ ...b, at: '' }),
  });
  const { data, refresh } = polled;
  // Polling must not accept an edit for the user, so the first plan is pinned.
  // After a conflict the user knows of the edit, and the latest one is sent.
  const [firstPlan, setFirstPlan] = useState<string>();
  const [hadConflict, setHadConflict] = useState(false);
  // The first digest of each member is its own.
  const latestPlan =
    data &&
    memberDecisions(data)
      .flatMap(member => member.plan?.split(',')[0] ?? [])
      .join(',');
  if (latestPlan && !firstPlan) {
    setFirstPlan(latestPlan);
  }
  const plan = (hadConflict ? latestPlan : firstPlan) || undefined;
  // Likewise, only a user who knows of a decline requests the override again.
  const [wasDeclined] = useState(options.isDeclined);
  const isRenewal = hadConflict ? options.isDeclined : wasDeclined;

  const submit: BreakGlass['submit'] = async input => {
    const { gates, reason, scope, willWait } = input;
    const target = { stage, freight, with: others, reason, plan };
    setBusy(true);
    setError(undefined);
    setRefusal(undefined);
    try {
      if (scope) {
        await api.overrideGates(pipelineId, { ...target, gates, ...scope });
        onDone(undefined);
      } else {
        onDone(
          await api.createPromotion(
            pipelineId,
            // Queue the promotion for any remaining requirements, because a
            // check that runs for the first time may take a moment.
            {
              ...target,
              seen,
              rollback: options.rollback,
              ...forceFor(data),
              override: gates,
              request: true,
              ...(willWait && { expect: 'wait' }),
              ...(isRenewal && { requestOverride: true }),
            },
            { idempotencyKey },
          ),
        );
      }
      track('override', { pipelineId, stage });
    } catch (e) {
      if (isRefusal(e)) {
        setRefusal(e.decision);
      } else {
        setError(toError(e));
      }
      if (isConflict(e)) {
        setHadConflict(true);
      }
      setBusy(false);
      refresh();
    }
  };

  return {
    decision: refusal && data ? withRefusal(data, refusal) : data,
    loadError: data ? undefined : polled.error,
    stillBlocked: refusal !== undefined,
    error,
    busy,
    submit,
  };
}

import { useEffect, useState } from 'react';
import { toError } from '@backstage/errors';
import { useApi } from '@backstage/core-plugin-api';
import {
  CreatePromotionResponse,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { forceFor } from '../../model/freightSets';
import { isRefusal } from '../../data/errorKind';
import { newIdempotencyKey } from '../../data/idempotencyKey';
import { useActionAnalytics } from '../../data/useActionAnalytics';

export interface Promote {
  /** The latest decision from the backend. */
  decision?: Decision;
  /** The steps that would run. Undefined until the dry run returns. */
  steps?: CreatePromotionResponse['steps'];
  /**
   * `go`: starts immediately. `request`: is queued until eligible. `refused`:
   * is blocked. Undefined while loading.
   */
  offer?: 'go' | 'request' | 'refused';
  /** Present if the request asks for an override: who is notified. */
  overriders?: string[];
  /** Whether the submission was refused because the decision changed. */
  changed: boolean;
  error?: Error;
  busy: boolean;
  submit(reason: string): Promise<void>;
}

const OFFERS = {
  Eligible: 'go',
  Waiting: 'request',
  Blocked: 'refused',
} as const;

/**
 * Dry-runs a promotion, then starts or requests it. All attempts of a dialog
 * share an idempotency key, so submitting twice starts one promotion.
 */
export function usePromote(options: {
  pipelineId: string;
  stage: string;
  freight: string;
  /** IDs of the other freight in the set. A new array repeats the dry run. */
  with?: string[];
  /** IDs of the stage's current freight as displayed to the user. */
  seen: string[];
  rollback: boolean | undefined;
  onDone(response: CreatePromotionResponse): void;
}): Promote {
  const { pipelineId, stage, freight, with: others, seen, onDone } = options;
  const { rollback } = options;
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const [idempotencyKey] = useState(newIdempotencyKey);
  const [decision, setDecision] = useState<Decision>();
  const [steps, setSteps] = useState<CreatePromotionResponse['steps']>();
  const [overriders, setOverriders] = useState<string[]>();
  const [changed, setChanged] = useState(false);
  const [error, setError] = useState<Error>();
  const [busy, setBusy] = useState(false);
  const offer = decision && (overriders ? 'request' : OFFERS[decision.verdict]);

  useEffect(() => {
    let cancelled = false;
    setDecision(undefined);
    setOverriders(undefined);
    setError(undefined);
    setChanged(false);
    api
      .createPromotion(pipelineId, {
        stage,
        freight,
        with: others,
        rollback: rollback || undefined,
        dryRun: true,
        request: true,
      })
      .then(
        preview => {
          if (!cancelled) {
            setDecision(preview.decision);
            setOverriders(preview.overriders);
            setSteps(preview.steps);
          }
        },
        e => {
          if (cancelled) {
            return;
          }
          if (isRefusal(e)) {
            setDecision(e.decision);
          } else {
            setError(toError(e));
          }
        },
      );
    return () => {
      cancelled = true;
    };
  }, [api, pipelineId, stage, freight, others, rollback]);

  const submit = async (reason: string) => {
    setBusy(true);
    setError(undefined);
    setChanged(false);
    try {
      onDone(
        await api.createPromotion(
          pipelineId,
          {
            stage,
            freight,
            with: others,
            seen,
            rollback,
            ...forceFor(decision),
            reason: reason.trim() || undefined,
            // An immediate promotion that is no longer eligible must fail, not
            // queue.
            ...(offer === 'request' && { request: true }),
            ...(overriders && { requestOverride: true }),
          },
          { idempotencyKey },
        ),
      );
      const action = offer === 'request' ? 'request' : 'promote';
      track(rollback ? 'roll-back' : action, { pipelineId, stage });
    } catch (e) {
      if (isRefusal(e)) {
        setDecision(e.decision);
        setOverriders(undefined);
        setChanged(true);
      } else {
        setError(toError(e));
      }
      setBusy(false);
    }
  };

  return { decision, steps, offer, overriders, changed, error, busy, submit };
}

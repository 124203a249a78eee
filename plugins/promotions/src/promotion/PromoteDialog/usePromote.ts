import { useEffect, useMemo, useState } from 'react';
import { toError } from '@backstage/errors';
import { useApi } from '@backstage/core-plugin-api';
import {
  CreatePromotionRequest,
  CreatePromotionResponse,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { asPreviewed, forceFor } from '../../model/freightSets';
import { isRefusal } from '../../data/errorKind';
import { newIdempotencyKey } from '../../data/idempotencyKey';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import {
  DryRunAnswer,
  PromoteDialogState,
  toDialogState,
} from './promoteDialogState';

export interface Promote {
  state: PromoteDialogState;
  /** The latest answer. Its `steps` stay while the next one is loading. */
  answer: DryRunAnswer;
  /** Whether the submission was refused because the decision changed. */
  changed: boolean;
  error?: Error;
  busy: boolean;
  submit(reason: string): Promise<void>;
}

/** Previews the request with the flags that submitting it would add. */
async function dryRun(
  api: PromotionsApi,
  pipelineId: string,
  target: CreatePromotionRequest,
) {
  const body = {
    ...target,
    dryRun: true,
    request: true,
    requestOverride: true,
  };
  const response = await api.createPromotion(pipelineId, body);
  const force =
    response.effect?.kind === 'refuse' && forceFor(response.decision);
  return force
    ? api.createPromotion(pipelineId, { ...body, ...force })
    : response;
}

/**
 * Dry-runs a promotion, then starts or requests it. All attempts of a dialog
 * share an idempotency key, so submitting twice starts one promotion.
 */
export function usePromote(options: {
  pipelineId: string;
  stage: string;
  freight: string;
  /** IDs of the other freight in the set. */
  with?: string[];
  /** IDs of the stage's current freight as displayed to the user. */
  seen: string[];
  /** The dry run is repeated when this changes. */
  revision?: string;
  rollback?: boolean;
  /** If false, deploys an older version without marking any version as rolled back. */
  mark?: false;
  sourceHead?: true;
  outsideTrain?: true;
  /** Whether the dialog calls it a rollback. */
  isRollback: boolean;
  onDone(response: CreatePromotionResponse): void;
}): Promote {
  const { pipelineId, stage, freight, with: others, seen, onDone } = options;
  const { rollback, mark, sourceHead, outsideTrain, revision } = options;
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const [idempotencyKey] = useState(newIdempotencyKey);
  const [preview, setPreview] = useState<DryRunAnswer>({});
  const [refusals, setRefusals] = useState(0);
  const [changed, setChanged] = useState(false);
  const [error, setError] = useState<Error>();
  const [busy, setBusy] = useState(false);
  const state = toDialogState(preview);
  // The caller's arrays are new in each render, so compare them as text. Otherwise
  // every render would repeat the dry run.
  const key = JSON.stringify({
    stage,
    freight,
    with: others,
    seen,
    rollback,
    mark,
    sourceHead,
    outsideTrain,
  });
  const target = useMemo<CreatePromotionRequest>(() => JSON.parse(key), [key]);

  useEffect(() => setChanged(false), [target]);
  useEffect(() => {
    let cancelled = false;
    setPreview(({ steps }) => ({ steps }));
    setError(undefined);
    dryRun(api, pipelineId, target).then(
      response => !cancelled && setPreview(response),
      e => {
        if (cancelled) {
          return;
        }
        if (isRefusal(e)) {
          setPreview({ decision: e.decision });
        } else {
          setError(toError(e));
        }
      },
    );
    return () => {
      cancelled = true;
    };
  }, [api, pipelineId, target, refusals, revision]);

  const submit = async (reason: string) => {
    setBusy(true);
    setError(undefined);
    setChanged(false);
    try {
      onDone(
        await api.createPromotion(
          pipelineId,
          {
            ...target,
            ...asPreviewed(preview),
            reason: reason.trim() || undefined,
          },
          { idempotencyKey },
        ),
      );
      const action = state.kind === 'request' ? 'request' : 'promote';
      track(options.isRollback ? 'roll-back' : action, {
        pipelineId,
        stage,
      });
    } catch (e) {
      if (isRefusal(e)) {
        // Repeats the dry run.
        setRefusals(refusals + 1);
        setChanged(true);
      } else {
        setError(toError(e));
      }
      setBusy(false);
    }
  };

  return { state, answer: preview, changed, error, busy, submit };
}

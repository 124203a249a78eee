import { useCallback, useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { CreatePromotionResponse } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../api';
import { newIdempotencyKey } from '../lib/idempotencyKey';
import { useAction } from './useAction';

/** Goes back at once: who sees a bad release has no time for a dialog. */
export function useRollback(pipelineId: string) {
  const api = useApi(promotionsApiRef);
  const { busy, error, run } = useAction();
  /** The stage that is being taken back. */
  const [stage, setStage] = useState<string>();
  const rollBack = useCallback(
    async (
      about: {
        stage: string;
        freight: string;
        with?: string[];
        reason: string;
      },
      onDone: (response: CreatePromotionResponse) => void,
    ) => {
      setStage(about.stage);
      await run(async () =>
        onDone(
          await api.createPromotion(pipelineId, about, {
            idempotencyKey: newIdempotencyKey(),
          }),
        ),
      );
      setStage(undefined);
    },
    [api, pipelineId, run],
  );
  return { stage, busy, error, rollBack };
}

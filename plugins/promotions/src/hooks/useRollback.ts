import { useCallback, useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import {
  BoardStage,
  CreatePromotionResponse,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../api';
import { newIdempotencyKey } from '../lib/idempotencyKey';
import { companionsIn } from '../lib/freightSets';
import { useAction } from './useAction';
import { useActionAnalytics } from './useActionAnalytics';

/**
 * Rolls back without a confirmation dialog, because a bad release is urgent.
 */
export function useRollback(pipelineId: string) {
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { busy, error, run } = useAction();
  /** The stage that is being rolled back. */
  const [stage, setStage] = useState<string>();
  const rollBack = useCallback(
    async (
      input: { stage: BoardStage; freight: string; reason: string },
      onDone: (response: CreatePromotionResponse) => void,
    ) => {
      const { name, rollback, current } = input.stage;
      const request = {
        ...input,
        stage: name,
        rollback: true,
        with: companionsIn(rollback, input.freight),
        // Excludes incoming freight, so that one click cannot undo a fix.
        seen: current.map(({ freight }) => freight),
      };
      setStage(name);
      const succeeded = await run(async () =>
        onDone(
          await api.createPromotion(pipelineId, request, {
            idempotencyKey: newIdempotencyKey(),
          }),
        ),
      );
      if (succeeded) {
        track('roll-back', { pipelineId, stage: name });
      }
      setStage(undefined);
    },
    [api, pipelineId, run, track],
  );
  return { stage, busy, error, rollBack };
}

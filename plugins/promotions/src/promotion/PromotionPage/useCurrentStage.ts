import { useMemo } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import {
  BoardStage,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { useSignalledRefresh } from '../../data/useSignalledRefresh';

const POLL_INTERVAL_MS = 10_000;

export interface CurrentStage {
  /** Undefined while loading or if the stage was removed. */
  stage?: BoardStage;
  /** All freight that the stage refers to. */
  freightById: ReadonlyMap<string, FreightWithStatus>;
}

/**
 * Polls the current state of one stage, for pages that do not show the board.
 */
export function useCurrentStage(
  pipelineId: string,
  name: string,
): CurrentStage {
  const api = useApi(promotionsApiRef);
  const { data: board, refresh } = usePolling({
    key: pipelineId,
    load: () => api.getBoard(pipelineId, { freightLimit: 1 }),
    interval: POLL_INTERVAL_MS,
  });
  useSignalledRefresh(pipelineId, refresh);
  return useMemo(
    () => ({
      stage: board?.stages.find(stage => stage.name === name),
      freightById: new Map(
        [...(board?.freight ?? []), ...(board?.namedFreight ?? [])].map(
          freight => [freight.id, freight],
        ),
      ),
    }),
    [board, name],
  );
}

import { useEffect, useMemo, useRef } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import {
  Board,
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../api';
import { askTogether } from '../lib/together';
import { usePolling } from './usePolling';

const EVERY = 3000;

export interface StageDecisions {
  /** Decisions for the selected freight, by stage name. */
  byStage: ReadonlyMap<string, Decision>;
  loading: boolean;
  error?: Error;
  refresh(): void;
}

/**
 * Polls the decisions of freight for all stages, or of a pending promotion for
 * its stage. Also reloads when the board changes.
 */
export function useDecisions(
  board: Board | undefined,
  about: string | Promotion | undefined,
): StageDecisions {
  const api = useApi(promotionsApiRef);
  const pipelineId = board?.pipeline.id;
  const { data, loading, error, refresh } = usePolling({
    key: `${pipelineId} ${typeof about === 'object' ? about.id : about}`,
    enabled: pipelineId !== undefined && about !== undefined,
    load: async (): Promise<{ items: Decision[] }> => {
      if (typeof about !== 'object') {
        return api.getDecisions(pipelineId!, { freight: about });
      }
      const decision = await askTogether(api, pipelineId!, about);
      return { items: decision ? [decision] : [] };
    },
    interval: () => EVERY,
    same: (a, b) => JSON.stringify(a.items) === JSON.stringify(b.items),
  });
  const answered = useRef(false);
  answered.current = data !== undefined;
  useEffect(() => {
    if (answered.current) {
      refresh();
    }
  }, [board, refresh]);
  const byStage = useMemo(
    () =>
      new Map((data?.items ?? []).map(decision => [decision.stage, decision])),
    [data],
  );
  return { byStage, loading, error, refresh };
}

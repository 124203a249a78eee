import { useCallback, useEffect, useMemo, useState } from 'react';
import { errorApiRef, useApi } from '@backstage/core-plugin-api';
import { toError } from '@backstage/errors';
import {
  Board,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../api';
import { mergeFreight } from '../lib/mergeFreight';
import { isMoving } from '../lib/stageStatus';
import { usePolling } from './usePolling';
import { useSignalledRefresh } from './useSignalledRefresh';

const EVERY = 3000;
const EVERY_WHILE_MOVING = 2000;
/** Amount of freight in each poll. Older freight is loaded only once. */
const RECENT = 50;
const OLDER = 100;

export interface LiveBoard {
  board?: Board;
  /** All freight that has been loaded, newest first. */
  freight: FreightWithStatus[];
  freightById: ReadonlyMap<string, FreightWithStatus>;
  error?: Error;
  loading: boolean;
  refresh(): void;
  /** Whether there is older freight that is not loaded. */
  hasOlder: boolean;
  loadingOlder: boolean;
  loadOlder(): Promise<void>;
  /** Loads freight of any age that matches the text. */
  find(text: string): Promise<void>;
}

interface Older {
  pipelineId?: string;
  freight: FreightWithStatus[];
  /** `undefined` before the first page loads, `null` after the last. */
  cursor?: string | null;
}

const NOTHING: Older = { freight: [] };

/** Polls the board of a pipeline and loads older freight on demand. */
export function useBoard(
  pipelineId: string | undefined,
  /** ID of freight to load regardless of its age. */
  wanted?: string,
): LiveBoard {
  const api = useApi(promotionsApiRef);
  const errorApi = useApi(errorApiRef);
  const { data, error, loading, refresh } = usePolling<Board>({
    key: pipelineId ?? '',
    enabled: pipelineId !== undefined,
    load: () => api.getBoard(pipelineId!, { freightLimit: RECENT }),
    interval: board =>
      board?.stages.some(isMoving) ? EVERY_WHILE_MOVING : EVERY,
    same: sameBoard,
  });
  useSignalledRefresh(pipelineId, refresh);

  const [seen, setSeen] = useState<Older>(NOTHING);
  const [loadingOlder, setLoadingOlder] = useState(false);
  const older = seen.pipelineId === pipelineId ? seen : NOTHING;

  // Keep freight that newer freight has pushed out of later responses.
  useEffect(() => {
    if (data) {
      setSeen(known => {
        const mine = known.pipelineId === pipelineId ? known : NOTHING;
        return {
          pipelineId,
          freight: mergeFreight(freightOf(data), mine.freight),
          cursor:
            mine.cursor === undefined ? data.nextFreightCursor : mine.cursor,
        };
      });
    }
  }, [data, pipelineId]);

  const loadOlder = useCallback(async () => {
    if (!pipelineId || !older.cursor) {
      return;
    }
    setLoadingOlder(true);
    try {
      const page = await api.listFreight(pipelineId, {
        cursor: older.cursor,
        limit: OLDER,
      });
      setSeen(known => ({
        pipelineId,
        freight: mergeFreight(known.freight, page.items),
        cursor: page.nextCursor ?? null,
      }));
    } catch (e) {
      errorApi.post(toError(e));
    }
    setLoadingOlder(false);
  }, [api, errorApi, pipelineId, older.cursor]);

  const add = useCallback(
    (of: string, items: FreightWithStatus[]) =>
      setSeen(known =>
        known.pipelineId === of
          ? { ...known, freight: mergeFreight(known.freight, items) }
          : known,
      ),
    [],
  );

  const isMissing =
    wanted !== undefined &&
    older.freight.length > 0 &&
    !older.freight.some(({ id }) => id === wanted);
  useEffect(() => {
    if (isMissing && pipelineId) {
      api.getFreight?.(pipelineId, wanted).then(
        found => add(pipelineId, [found]),
        // The URL may contain an unknown freight ID.
        () => undefined,
      );
    }
  }, [api, add, isMissing, pipelineId, wanted]);

  const find = useCallback(
    async (text: string) => {
      if (pipelineId) {
        const { items } = await api.listFreight(pipelineId, {
          search: text,
          limit: OLDER,
        });
        add(pipelineId, items);
      }
    },
    [api, add, pipelineId],
  );

  const freight = useMemo(
    () => (data ? mergeFreight(freightOf(data), older.freight) : []),
    [data, older.freight],
  );
  const freightById = useMemo(
    () => new Map(freight.map(item => [item.id, item])),
    [freight],
  );
  return {
    board: data,
    freight,
    freightById,
    error,
    loading,
    refresh,
    hasOlder: Boolean(older.cursor),
    loadingOlder,
    loadOlder,
    find,
  };
}

/**
 * Returns the newest freight and any older freight that the stages refer to.
 */
function freightOf(board: Board): FreightWithStatus[] {
  return [...board.freight, ...(board.namedFreight ?? [])];
}

/** Compares boards, ignoring their evaluation time. */
function sameBoard(a: Board, b: Board): boolean {
  const withoutInstants = (board: Board) =>
    JSON.stringify(board, (key, value) =>
      key === 'at' && value === board.at ? undefined : value,
    );
  return withoutInstants(a) === withoutInstants(b);
}

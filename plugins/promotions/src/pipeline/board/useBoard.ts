import { useCallback, useEffect, useMemo, useState } from 'react';
import { errorApiRef, useApi } from '@backstage/core-plugin-api';
import { toError } from '@backstage/errors';
import {
  Board,
  BoardStage,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { mergeFreight } from './mergeFreight';
import { usePolling } from '../../data/usePolling';
import { useSignalledRefresh } from '../../data/useSignalledRefresh';

const POLL_INTERVAL_MS = 3000;
const ACTIVE_POLL_INTERVAL_MS = 2000;
/** Amount of freight in each poll. Older freight is loaded only once. */
const RECENT_FREIGHT_LIMIT = 50;
const OLDER_PAGE_SIZE = 100;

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

interface FreightCache {
  pipelineId?: string;
  /** The latest board whose freight is included. */
  board?: Board;
  freight: FreightWithStatus[];
  /** `undefined` before the first page loads, `null` after the last. */
  cursor?: string | null;
}

const EMPTY_CACHE: FreightCache = { freight: [] };

/** Polls the board of a pipeline and loads older freight on demand. */
export function useBoard(
  pipelineId: string | undefined,
  /** ID of freight to load regardless of its age. */
  requiredFreightId?: string,
): LiveBoard {
  const api = useApi(promotionsApiRef);
  const errorApi = useApi(errorApiRef);
  const { data, error, loading, refresh } = usePolling<Board>({
    key: pipelineId ?? '',
    enabled: pipelineId !== undefined,
    load: () =>
      api.getBoard(pipelineId!, { freightLimit: RECENT_FREIGHT_LIMIT }),
    interval: board =>
      board?.stages.some(isActive) ? ACTIVE_POLL_INTERVAL_MS : POLL_INTERVAL_MS,
    same: sameBoard,
  });
  useSignalledRefresh(pipelineId, refresh);

  const [cache, setCache] = useState<FreightCache>(EMPTY_CACHE);
  const [loadingOlder, setLoadingOlder] = useState(false);
  const cached = cache.pipelineId === pipelineId ? cache : EMPTY_CACHE;

  // Keep freight that newer freight has pushed out of later responses. The
  // state is set during rendering, because an effect would render the whole tab
  // twice for each board.
  if (data && data !== cached.board) {
    setCache({
      pipelineId,
      board: data,
      freight: mergeFreight(freightOf(data), cached.freight),
      cursor:
        cached.cursor === undefined ? data.nextFreightCursor : cached.cursor,
    });
  }

  // A response may arrive after the user has switched to another pipeline.
  const add = useCallback(
    (
      forPipeline: string,
      items: FreightWithStatus[],
      paging?: Pick<FreightCache, 'cursor'>,
    ) =>
      setCache(previous =>
        previous.pipelineId === forPipeline
          ? {
              ...previous,
              ...paging,
              freight: mergeFreight(previous.freight, items),
            }
          : previous,
      ),
    [],
  );

  const loadOlder = useCallback(async () => {
    if (!pipelineId || !cached.cursor) {
      return;
    }
    setLoadingOlder(true);
    try {
      const page = await api.listFreight(pipelineId, {
        cursor: cached.cursor,
        limit: OLDER_PAGE_SIZE,
      });
      add(pipelineId, page.items, { cursor: page.nextCursor ?? null });
    } catch (e) {
      errorApi.post(toError(e));
    }
    setLoadingOlder(false);
  }, [api, add, errorApi, pipelineId, cached.cursor]);

  const isMissing =
    requiredFreightId !== undefined &&
    cached.freight.length > 0 &&
    !cached.freight.some(({ id }) => id === requiredFreightId);
  useEffect(() => {
    if (isMissing && pipelineId) {
      api.getFreight(pipelineId, requiredFreightId).then(
        found => add(pipelineId, [found]),
        // The URL may contain an unknown freight ID.
        () => undefined,
      );
    }
  }, [api, add, isMissing, pipelineId, requiredFreightId]);

  const find = useCallback(
    async (text: string) => {
      if (pipelineId) {
        const { items, nextCursor } = await api.listFreight(pipelineId, {
          search: text,
          limit: OLDER_PAGE_SIZE,
        });
        add(pipelineId, items);
        // The exact version may be older than a whole page of other matches.
        const exact = nextCursor && (await api.getFreight(pipelineId, text));
        if (exact) {
          add(pipelineId, [exact]);
        }
      }
    },
    [api, add, pipelineId],
  );

  const { freight } = data ? cached : EMPTY_CACHE;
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
    hasOlder: Boolean(cached.cursor),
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
  const withoutTimestamps = (board: Board) =>
    JSON.stringify(board, (key, value) =>
      key === 'at' && value === board.at ? undefined : value,
    );
  return withoutTimestamps(a) === withoutTimestamps(b);
}

/** Whether the stage has work in progress, which is polled faster. */
function isActive({ promotion, queue, run }: BoardStage): boolean {
  return (
    promotion !== undefined || queue.length > 0 || run?.state === 'Progressing'
  );
}

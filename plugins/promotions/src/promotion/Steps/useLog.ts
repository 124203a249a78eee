import { toError } from '@backstage/errors';
import {
  LogLine,
  LogPage,
  LogQuery,
  apiLimits,
} from '@promotions/backstage-plugin-promotions-common';
import { useEffect, useRef, useState } from 'react';

const POLL_INTERVAL_MS = 1500;
const RETRY_INTERVAL_MS = 5000;

/** Loads a page of the log of a promotion or task. */
export type LoadLog = (query: LogQuery) => Promise<LogPage>;

export interface Log {
  lines: LogLine[];
  error?: Error;
  /** Whether the lines that already exist are still being loaded. */
  loading: boolean;
}

/**
 * Loads the whole log, which the backend limits in size, and polls for new
 * lines until it ends.
 */
export function useLog(load: LoadLog, enabled: boolean): Log {
  const latest = useRef(load);
  latest.current = load;
  const [state, setState] = useState<Log>({ lines: [], loading: true });

  useEffect(() => {
    let stopped = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let cursor: string | undefined;
    let lines: LogLine[] = [];
    async function poll() {
      let delayMs: number | undefined;
      let next: Log | undefined;
      try {
        const limit = apiLimits.logLines;
        const page = await latest.current({ cursor, limit });
        cursor = page.cursor ?? cursor;
        lines = page.items.length > 0 ? [...lines, ...page.items] : lines;
        if (page.items.length === limit && !page.ended) {
          delayMs = 0;
        } else {
          delayMs = page.ended ? undefined : POLL_INTERVAL_MS;
          next = { lines, loading: false };
        }
      } catch (error) {
        delayMs = RETRY_INTERVAL_MS;
        next = { lines, loading: false, error: toError(error) };
      }
      if (!stopped && next) {
        setState(next);
      }
      if (!stopped && delayMs !== undefined) {
        timer = setTimeout(poll, delayMs);
      }
    }
    if (enabled) {
      poll();
    }
    return () => {
      stopped = true;
      clearTimeout(timer);
    };
  }, [enabled]);
  return state;
}

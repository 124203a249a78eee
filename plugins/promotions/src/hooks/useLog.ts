import { toError } from '@backstage/errors';
import {
  LogLine,
  LogPage,
} from '@promotions/backstage-plugin-promotions-common';
import { useEffect, useRef, useState } from 'react';

const POLL_INTERVAL_MS = 1500;
const RETRY_INTERVAL_MS = 5000;
/** Only the newest lines are retained. */
const MAX_LINES = 2000;

/** Polls the log of a step for new lines until the step ends. */
export function useLog(
  load: (query: { step: number; cursor?: string }) => Promise<LogPage>,
  step: number,
): { lines: LogLine[]; error?: Error; loading: boolean } {
  const latest = useRef(load);
  latest.current = load;
  const [state, setState] = useState<{
    lines: LogLine[];
    error?: Error;
    loading: boolean;
  }>({ lines: [], loading: true });

  useEffect(() => {
    let stopped = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let cursor: string | undefined;
    let lines: LogLine[] = [];
    async function poll() {
      let delayMs: number | undefined = POLL_INTERVAL_MS;
      try {
        const page = await latest.current({ step, cursor });
        cursor = page.cursor ?? cursor;
        lines = [...lines, ...page.items].slice(-MAX_LINES);
        if (page.items.length > 0) {
          // More lines may already be available.
          delayMs = 0;
        } else if (page.ended) {
          delayMs = undefined;
        }
        if (!stopped) {
          setState({ lines, loading: false });
        }
      } catch (error) {
        delayMs = RETRY_INTERVAL_MS;
        if (!stopped) {
          setState({ lines, loading: false, error: toError(error) });
        }
      }
      if (!stopped && delayMs !== undefined) {
        timer = setTimeout(poll, delayMs);
      }
    }
    poll();
    return () => {
      stopped = true;
      clearTimeout(timer);
    };
  }, [step]);
  return state;
}

import { toError } from '@backstage/errors';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/pages';
import { useCallback, useEffect, useRef, useState } from 'react';
import { errorKind } from './errorKind';
import { watchInactivity } from './inactivity';
import { recordUsers } from './knownUsers';
import { useReportStale } from './staleness';

const MAX_BACKOFF_MS = 30_000;
const REFRESH_TIMEOUT_MS = 15_000;
/** First requests and retries wait longer, so that a slow query can succeed. */
const LOAD_TIMEOUT_MS = 60_000;
const REFUSALS = ['notAllowed', 'notFound', 'signedOut'];

export interface Polled<T> {
  /** The latest response. Retained while later polls fail, unless refused. */
  data?: T;
  /**
   * Error of the latest request. A poll that has data marks the page as out of
   * date instead.
   */
  error?: Error;
  /** Whether the first request is still pending. */
  loading: boolean;
  /** Polls immediately. */
  refresh(): void;
}

export interface PollingOptions<T> {
  /** Identifies the query. Data of a different key is never returned. */
  key: string;
  /** Polls immediately when it changes, retaining the current data. */
  revision?: string | number;
  load(): Promise<T>;
  /**
   * Milliseconds until the next request, or undefined to stop polling. Optional.
   * Defaults to loading once.
   */
  interval?: number | ((data: T | undefined) => number | undefined);
  enabled?: boolean;
  /**
   * Equality check. An equal response does not cause a re-render. Defaults to
   * comparing JSON, which ignores the contents of maps and sets.
   */
  same?(a: T, b: T): boolean;
}

interface State<T> {
  key: string;
  data?: T;
  error?: Error;
}

/**
 * Polls while the page is visible. Pauses in a hidden tab, resumes immediately
 * when it is shown, and slows down while the user is inactive, and backs off on
 * errors and timeouts.
 */
export function usePolling<T>(options: PollingOptions<T>): Polled<T> {
  const { key, revision, enabled = true } = options;
  const [state, setState] = useState<State<T>>({ key });
  const latest = useRef(options);
  latest.current = options;
  const pollNow = useRef<() => void>(() => {});

  useEffect(() => {
    if (!enabled) {
      return undefined;
    }
    let stopped = false;
    let inFlight = false;
    let pollAgain = false;
    let failures = 0;
    let lastData: T | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const inactivity = watchInactivity(poll);

    function schedule() {
      clearTimeout(timer);
      const { interval } = latest.current;
      const delayMs =
        typeof interval === 'function' ? interval(lastData) : interval;
      if (delayMs !== undefined && document.visibilityState !== 'hidden') {
        timer = setTimeout(
          poll,
          failures
            ? backoffDelay(failures, {
                initialMs: delayMs,
                maxMs: MAX_BACKOFF_MS,
              })
            : inactivity.intervalFor(delayMs),
        );
      }
    }
    async function poll() {
      clearTimeout(timer);
      if (inFlight) {
        pollAgain = true;
        return;
      }
      inFlight = true;
      try {
        const { load, interval } = latest.current;
        const isRefresh = lastData !== undefined && failures === 0;
        const timeoutMs = isRefresh ? REFRESH_TIMEOUT_MS : LOAD_TIMEOUT_MS;
        const data = await (interval ? withTimeout(load(), timeoutMs) : load());
        // Compare outside of `setState`: React retains a no-op update, with its
        // response, until the next render, which may be hours away.
        const isUnchanged =
          isRefresh && (latest.current.same ?? sameJson)(lastData!, data);
        failures = 0;
        lastData = data;
        if (!stopped && !isUnchanged) {
          recordUsers(data);
          setState({ key, data });
        }
      } catch (e) {
        failures++;
        const error = toError(e);
        if (!stopped) {
          setState(previous =>
            previous.key === key ? { ...previous, error } : { key, error },
          );
        }
      }
      inFlight = false;
      if (stopped) {
        return;
      }
      if (pollAgain) {
        pollAgain = false;
        poll();
      } else {
        schedule();
      }
    }
    const onVisibility = () => {
      if (document.visibilityState === 'hidden') {
        clearTimeout(timer);
      } else {
        poll();
      }
    };

    pollNow.current = poll;
    document.addEventListener('visibilitychange', onVisibility);
    poll();
    return () => {
      stopped = true;
      inactivity.stop();
      pollNow.current = () => {};
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', onVisibility);
    };
  }, [key, revision, enabled]);

  const refresh = useCallback(() => pollNow.current(), []);
  const current = state.key === key ? state : { key };
  const hasFailed = Boolean(enabled && options.interval && current.error);
  const isRefused = hasFailed && REFUSALS.includes(errorKind(current.error));
  const data = isRefused ? undefined : current.data;
  const isStale = hasFailed && data !== undefined;
  useReportStale(isStale);
  return {
    data,
    error: isStale ? undefined : current.error,
    loading: enabled && current.data === undefined && !current.error,
    refresh,
  };
}

function withTimeout<T>(request: Promise<T>, ms: number): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('Request timed out.')), ms);
    request.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

function sameJson(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

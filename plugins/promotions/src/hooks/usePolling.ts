import { toError } from '@backstage/errors';
import { backoffDelay } from '@promotions/backstage-plugin-promotions-common/engine';
import { useCallback, useEffect, useRef, useState } from 'react';

const LONGEST_PAUSE = 30_000;

export interface Polled<T> {
  /** The latest response. Retained while later requests fail. */
  data?: T;
  /** Error of the latest request. Cleared on success. */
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
  /** Milliseconds until the next request, or undefined to stop polling. */
  interval(data: T | undefined): number | undefined;
  enabled?: boolean;
  /** Equality check. An equal response does not cause a re-render. */
  same?(a: T, b: T): boolean;
}

interface State<T> {
  key: string;
  data?: T;
  error?: Error;
}

/**
 * Polls while the page is visible. Pauses in a hidden tab, resumes immediately
 * when it is shown, and backs off on errors.
 */
export function usePolling<T>(options: PollingOptions<T>): Polled<T> {
  const { key, revision, enabled = true } = options;
  const [state, setState] = useState<State<T>>({ key });
  const latest = useRef(options);
  latest.current = options;
  const askNow = useRef<() => void>(() => {});

  useEffect(() => {
    if (!enabled) {
      return undefined;
    }
    let stopped = false;
    let asking = false;
    let askAgain = false;
    let failures = 0;
    let answer: T | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;

    function schedule() {
      clearTimeout(timer);
      const pause = latest.current.interval(answer);
      if (pause !== undefined && document.visibilityState !== 'hidden') {
        timer = setTimeout(
          ask,
          failures
            ? backoffDelay(failures, { initialMs: pause, maxMs: LONGEST_PAUSE })
            : pause,
        );
      }
    }
    async function ask() {
      clearTimeout(timer);
      if (asking) {
        askAgain = true;
        return;
      }
      asking = true;
      try {
        const data = await latest.current.load();
        // Compare outside of `setState`: React retains a no-op update, with its
        // response, until the next render, which may be hours away.
        const isShown =
          failures === 0 &&
          answer !== undefined &&
          latest.current.same?.(answer, data);
        failures = 0;
        answer = data;
        if (!stopped && !isShown) {
          setState({ key, data });
        }
      } catch (e) {
        failures++;
        const error = toError(e);
        if (!stopped) {
          setState(known =>
            known.key === key ? { ...known, error } : { key, error },
          );
        }
      }
      asking = false;
      if (stopped) {
        return;
      }
      if (askAgain) {
        askAgain = false;
        ask();
      } else {
        schedule();
      }
    }
    const onVisibility = () => {
      if (document.visibilityState === 'hidden') {
        clearTimeout(timer);
      } else {
        ask();
      }
    };

    askNow.current = ask;
    document.addEventListener('visibilitychange', onVisibility);
    ask();
    return () => {
      stopped = true;
      askNow.current = () => {};
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', onVisibility);
    };
  }, [key, revision, enabled]);

  const refresh = useCallback(() => askNow.current(), []);
  const current = state.key === key ? state : { key };
  return {
    data: current.data,
    error: current.error,
    loading: enabled && current.data === undefined && !current.error,
    refresh,
  };
}

import { useEffect, useSyncExternalStore } from 'react';

/** Number of mounted polls whose data is out of date. */
let staleCount = 0;
const listeners = new Set<() => void>();

function changeCount(by: number) {
  staleCount += by;
  listeners.forEach(listener => listener());
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Marks the page as out of date while `isStale` is set. */
export function useReportStale(isStale: boolean): void {
  useEffect(() => {
    if (!isStale) {
      return undefined;
    }
    changeCount(1);
    return () => changeCount(-1);
  }, [isStale]);
}

export function useIsPageStale(): boolean {
  return useSyncExternalStore(subscribe, () => staleCount > 0);
}

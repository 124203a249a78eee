import {
  constants,
  NodeGCPerformanceDetail,
  PerformanceEntry,
  PerformanceObserver,
} from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';

/**
 * Reports the size of the heap after each full garbage collection. Forcing a
 * collection would lower the resident memory that the soak measures.
 */
export function observeLiveHeap(report: (bytes: number) => void) {
  new PerformanceObserver(list => {
    if (list.getEntries().some(isFullCollection)) {
      report(getHeapStatistics().used_heap_size);
    }
  }).observe({ type: 'gc' });
}

function isFullCollection(entry: PerformanceEntry & { detail?: unknown }) {
  const { kind } = entry.detail as NodeGCPerformanceDetail;
  return kind === constants.NODE_PERFORMANCE_GC_MAJOR;
}

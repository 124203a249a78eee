export interface Viewport {
  /** Pixels that are scrolled out of sight before the first visible one. */
  offset: number;
  /** Pixels that can be seen. */
  size: number;
}

/**
 * The items of a list that are in sight, with some on each side,
 * so that the cost of a list does not grow with its length.
 *
 * @returns Index of the first item, and of the first one after the last.
 */
export function visibleRange(options: {
  viewport: Viewport;
  /** The pixel at which an item begins; for `count`, where the last one ends. */
  edgeOf(index: number): number;
  count: number;
  overscan: number;
}): { start: number; end: number } {
  const { viewport, edgeOf, count, overscan } = options;
  const { offset, size } = viewport;
  const first = firstWhere(count, index => edgeOf(index + 1) > offset);
  const after = firstWhere(count, index => edgeOf(index) >= offset + size);
  return {
    start: Math.max(0, first - overscan),
    end: Math.min(count, after + overscan),
  };
}

/** By bisection, the index from which on something holds; else `count`. */
function firstWhere(count: number, holds: (index: number) => boolean): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (holds(middle)) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

/** The scroll offset, changed as little as brings an item wholly into sight. */
export function scrollInto(options: {
  viewport: Viewport;
  pitch: number;
  itemSize: number;
  index: number;
}): number {
  const { viewport, pitch, itemSize, index } = options;
  const start = index * pitch;
  if (start < viewport.offset) {
    return start;
  }
  if (start + itemSize > viewport.offset + viewport.size) {
    return Math.max(0, start + itemSize - viewport.size);
  }
  return viewport.offset;
}

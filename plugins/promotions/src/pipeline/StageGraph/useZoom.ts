import { RefObject, useLayoutEffect, useState } from 'react';

/** Minimum column width and gap in pixels. Must match the style sheet. */
const MIN_COLUMN_WIDTH = 220;
const GAP = 36;
const STEPS = [0.5, 0.65, 0.8, 1, 1.25];
/** Below this scale text is hard to read, so the columns wrap instead. */
const MIN_READABLE_SCALE = 0.8;
/** Below this width the stages are stacked and not scaled. */
const NARROW_WIDTH = 620;

export interface Zoom {
  scale: number;
  /** Unscaled width of the graph. Undefined if it is not scaled. */
  width: number | undefined;
  /** Height of the scaled graph. */
  height: number | undefined;
  /** Columns per row. Undefined if the graph does not wrap. */
  perRow: number | undefined;
  isNarrow: boolean;
  showControls: boolean;
  isFitted: boolean;
  fit(): void;
  change(by: 1 | -1): void;
}

/**
 * Scales or wraps the columns of the graph to fit, unless the user has set a
 * zoom level.
 */
export function useZoom(
  frame: RefObject<HTMLElement>,
  track: RefObject<HTMLElement>,
  columns: number,
): Zoom {
  const [availableWidth, setAvailableWidth] = useState(Infinity);
  const [contentHeight, setContentHeight] = useState(0);
  const [chosen, setChosen] = useState<number>();
  useLayoutEffect(() => {
    const measure = () => {
      setAvailableWidth(
        (frame.current && widthWithin(frame.current)) || Infinity,
      );
      setContentHeight(track.current?.offsetHeight ?? 0);
    };
    measure();
    if (typeof ResizeObserver === 'undefined') {
      return undefined;
    }
    const observer = new ResizeObserver(measure);
    [frame, track].forEach(
      ({ current }) => current && observer.observe(current),
    );
    return () => observer.disconnect();
  }, [frame, track]);

  const requiredWidth = columns * MIN_COLUMN_WIDTH + (columns - 1) * GAP;
  const isNarrow = availableWidth < NARROW_WIDTH;
  const isLong =
    !isNarrow && availableWidth / requiredWidth < MIN_READABLE_SCALE;
  const fitted = isLong ? 1 : Math.min(1, availableWidth / requiredWidth);
  const scale = isNarrow ? 1 : (chosen ?? fitted);
  const isScaled = scale !== 1;
  const fitting = Math.floor(
    (availableWidth / scale + GAP) / (MIN_COLUMN_WIDTH + GAP),
  );
  const perRow = isLong && fitting < columns ? fitting : undefined;
  return {
    scale,
    perRow,
    isNarrow,
    width: isScaled
      ? Math.max(perRow ? 0 : requiredWidth, availableWidth / scale)
      : undefined,
    height: isScaled ? contentHeight * scale : undefined,
    showControls:
      !isNarrow && (requiredWidth > availableWidth || chosen !== undefined),
    isFitted: chosen === undefined,
    fit: () => setChosen(undefined),
    change: by => {
      const next =
        by > 0
          ? STEPS.find(step => step > scale + 0.01)
          : [...STEPS].reverse().find(step => step < scale - 0.01);
      setChosen(next ?? scale);
    },
  };
}

function widthWithin(frame: HTMLElement): number {
  const padding = parseFloat(getComputedStyle(frame).paddingLeft) || 0;
  return Math.max(0, frame.clientWidth - 2 * padding);
}

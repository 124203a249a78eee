import { RefObject, useLayoutEffect, useState } from 'react';

/** Tracks the distance of an element from the top of the page, in pixels. */
export function useOffsetTop(ref: RefObject<HTMLElement>): number {
  const [top, setTop] = useState(0);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element?.parentElement || typeof ResizeObserver === 'undefined') {
      return undefined;
    }
    // Content that appears above the element changes the height of its parent.
    const observer = new ResizeObserver(() =>
      setTop(Math.ceil(element.getBoundingClientRect().top + window.scrollY)),
    );
    observer.observe(element.parentElement);
    return () => observer.disconnect();
  }, [ref]);
  return top;
}

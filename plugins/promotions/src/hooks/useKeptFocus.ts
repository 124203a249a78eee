import { DOMAttributes, useEffect, useRef } from 'react';
import { isFocusLost } from '../lib/focusStage';
import { GONE } from './useFocusBack';

/**
 * For the root of a page: when what has the focus goes away, as a button that
 * has done its work, what was around it gets the focus. Never another button,
 * which a second Enter would press.
 */
export function useKeptFocus(): DOMAttributes<HTMLElement> {
  /** What has the focus, and all around it up to its page or dialog. */
  const trail = useRef<HTMLElement[]>([]);
  /** The last such trail that was not in a dialog. */
  const onPage = useRef<HTMLElement[]>([]);

  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>;
    const observer = new MutationObserver(() => {
      const lost = trail.current;
      if (lost.length === 0 || lost[0].isConnected) {
        return;
      }
      trail.current = [];
      if (lost.some(element => element.isConnected)) {
        focusNearest(lost);
      } else {
        // A whole dialog went; whatever opened it has the first say.
        clearTimeout(timer);
        timer = setTimeout(() => focusNearest(onPage.current), 2 * GONE);
      }
    });
    // Dialogs are not inside the page.
    observer.observe(document.body, { childList: true, subtree: true });
    return () => {
      observer.disconnect();
      clearTimeout(timer);
    };
  }, []);

  return {
    onFocusCapture({ target, currentTarget: page }) {
      const end = page.contains(target)
        ? page
        : target.closest('[role=dialog]');
      trail.current = upTo(end, target);
      if (end === page) {
        onPage.current = trail.current;
      }
    },
    onBlurCapture() {
      trail.current = [];
    },
  };
}

function upTo(end: Element | null, from: HTMLElement | null): HTMLElement[] {
  return from && end?.contains(from)
    ? [from, ...upTo(end, from.parentElement)]
    : [];
}

function focusNearest(trail: HTMLElement[]): void {
  for (const element of trail) {
    if (element.isConnected && isFocusLost()) {
      if (element.tabIndex < 0 && !element.hasAttribute('tabindex')) {
        element.tabIndex = -1;
        element.addEventListener(
          'blur',
          () => element.removeAttribute('tabindex'),
          { once: true },
        );
      }
      element.focus({ preventScroll: true });
    }
  }
}

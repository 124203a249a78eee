import { DOMAttributes, useEffect, useRef } from 'react';
import { isFocusLost } from './focusStage';
import { CLOSE_DELAY_MS } from './useRestoreFocus';

/**
 * Props for a page root. When the focused element unmounts, focuses its nearest
 * remaining ancestor, never another button that a second Enter would press.
 */
export function useFocusRecovery(): DOMAttributes<HTMLElement> {
  /** The focused element and its ancestors up to the page or dialog. */
  const trail = useRef<HTMLElement[]>([]);
  /** The last such path outside of a dialog. */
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
        // A whole dialog closed. Let its opener restore the focus first.
        clearTimeout(timer);
        timer = setTimeout(
          () => focusNearest(onPage.current),
          2 * CLOSE_DELAY_MS,
        );
      }
    });
    // Dialogs render outside of the page element.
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
      trail.current = ancestorsUpTo(end, target);
      if (end === page) {
        onPage.current = trail.current;
      }
    },
    onBlurCapture() {
      trail.current = [];
    },
  };
}

function ancestorsUpTo(
  end: Element | null,
  from: HTMLElement | null,
): HTMLElement[] {
  return from && end?.contains(from)
    ? [from, ...ancestorsUpTo(end, from.parentElement)]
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
      // Hide the focus ring on a whole page or dialog, where it would indicate
      // no control.
      if (element === trail.at(-1)) {
        element.style.outline = 'none';
      }
      element.focus({ preventScroll: true });
    }
  }
}

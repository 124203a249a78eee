import { useLayoutEffect, useRef } from 'react';

/** The functions that close the open dialogs, topmost last. */
let dialogs: Array<() => void> = [];
/** The URL of the history entry that the open dialogs share. */
let entryUrl: string | undefined;
let isRemovingEntry = false;

/**
 * Makes the browser's Back button close a dialog, by repeating the current
 * history entry while it is open. The router sees no change.
 */
export function useCloseOnBack(isOpen: boolean, onClose: () => void): void {
  const latest = useRef(onClose);
  latest.current = onClose;
  useLayoutEffect(() => {
    if (!isOpen) {
      return undefined;
    }
    const close = () => latest.current();
    setDialogs([...dialogs, close]);
    return () => setDialogs(dialogs.filter(it => it !== close));
  }, [isOpen]);
}

function setDialogs(next: typeof dialogs) {
  dialogs = next;
  // Deferred, so that a dialog that replaces another keeps its entry.
  void Promise.resolve().then(updateHistory);
}

function updateHistory() {
  const { history, location } = window;
  if (dialogs.length > 0 && entryUrl === undefined) {
    history.pushState(history.state, '');
    entryUrl = location.href;
    window.addEventListener('popstate', onEntryLeft, { once: true });
  } else if (dialogs.length === 0 && !isRemovingEntry) {
    // Remove the dialog's history entry only if the URL is unchanged. If the
    // dialog has navigated elsewhere, going back would undo that navigation.
    if (entryUrl === location.href) {
      isRemovingEntry = true;
      history.back();
    } else {
      entryUrl = undefined;
      window.removeEventListener('popstate', onEntryLeft);
    }
  }
}

function onEntryLeft() {
  const closed = isRemovingEntry ? undefined : dialogs.at(-1);
  entryUrl = undefined;
  isRemovingEntry = false;
  setDialogs(dialogs.filter(it => it !== closed));
  closed?.();
}

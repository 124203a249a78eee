import { useEffect, useRef } from 'react';
import { focusStage } from '../lib/focusStage';

/** Longer than panels and dialogs take to go and give the focus back. */
export const GONE = 400;

/** Once nothing is open any more, the focus is where the last was opened. */
export function useFocusBack(stage: string | undefined): void {
  const last = useRef(stage);
  useEffect(() => {
    const before = last.current;
    last.current = stage;
    if (stage !== undefined || before === undefined) {
      return undefined;
    }
    const timer = setInterval(() => {
      // On a busy machine, a panel that is leaving may still have the focus.
      if (!document.querySelector('[role=dialog][aria-modal=true]')) {
        clearInterval(timer);
      }
      focusStage(before);
    }, GONE);
    return () => clearInterval(timer);
  }, [stage]);
}

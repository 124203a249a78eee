/** The first button on the card of a stage. */
export function buttonOfStage(name: string): HTMLElement | null | undefined {
  return [...document.querySelectorAll<HTMLElement>('[data-stage]')]
    .find(({ dataset }) => dataset.stage === name)
    ?.querySelector('button');
}

export function isFocusLost(): boolean {
  const { activeElement, body } = document;
  return !activeElement || activeElement === body;
}

/**
 * Gives the focus to the card of a stage where nothing has it: what had it
 * before a panel or dialog opened may be gone when that closes.
 */
export function focusStage(name: string): void {
  if (isFocusLost()) {
    buttonOfStage(name)?.focus();
  }
}

/** Brings the card of a stage into view, with the focus on it. */
export function goToStage(name: string): void {
  const button = buttonOfStage(name);
  button?.focus({ preventScroll: true });
  button?.closest('[data-stage]')?.scrollIntoView?.({ block: 'center' });
}

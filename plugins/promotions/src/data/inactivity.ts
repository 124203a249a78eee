const INACTIVE_AFTER_MS = 2 * 60_000;
const INPUT_EVENTS = ['pointermove', 'pointerdown', 'keydown', 'wheel'];
/**
 * Polls with a shorter interval are never slowed. They track work in progress,
 * which users watch without touching the page.
 */
const MIN_SLOWED_MS = 3_000;
const MAX_SLOWED_MS = 30_000;
const SLOWDOWN_FACTOR = 3;

/**
 * Slows a poll down while the user does not interact with the page.
 *
 * @param onReturn - called on the first input after an interval was extended
 */
export function watchInactivity(onReturn: () => void) {
  let activeAt = Date.now();
  let isSlowed = false;
  const onInput = () => {
    activeAt = Date.now();
    if (isSlowed) {
      isSlowed = false;
      onReturn();
    }
  };
  INPUT_EVENTS.forEach(type => document.addEventListener(type, onInput, true));
  return {
    intervalFor(ms: number): number {
      const isInactive = Date.now() - activeAt >= INACTIVE_AFTER_MS;
      isSlowed = isInactive && ms >= MIN_SLOWED_MS && ms < MAX_SLOWED_MS;
      return isSlowed ? Math.min(ms * SLOWDOWN_FACTOR, MAX_SLOWED_MS) : ms;
    },
    stop: () =>
      INPUT_EVENTS.forEach(type =>
        document.removeEventListener(type, onInput, true),
      ),
  };
}

/**
 * Lets a test move `Date` forward. Timers stay real, so that a backend keeps
 * running. Undo it with `jest.useRealTimers`.
 */
export function fakeDate() {
  jest.useFakeTimers({
    advanceTimers: true,
    doNotFake: [
      'hrtime',
      'nextTick',
      'performance',
      'queueMicrotask',
      'setImmediate',
      'clearImmediate',
      'setInterval',
      'clearInterval',
      'setTimeout',
      'clearTimeout',
    ],
  });
  return { advance: (ms: number) => jest.setSystemTime(Date.now() + ms) };
}

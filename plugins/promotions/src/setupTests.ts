import '@testing-library/jest-dom';
import {
  act,
  cleanup,
  configure,
  getConfig,
  prettyDOM,
} from '@testing-library/react';
import { hideLibraryWarnings } from './__testUtils__/libraryWarnings';

// In simulated time: above the 3 s polls that tests wait for, and below the
// 10 s polls, which would hide a missing refresh.
configure({ asyncUtilTimeout: 9000 });

// Printing the page is slow, and a wait discards all errors but the last. During
// a wait, the page is therefore printed only when the message is read.
configure({
  getElementError(message, container) {
    const describe = () => `${message ?? ''}\n\n${prettyDOM(container)}`;
    const isWaiting = Reflect.get(
      getConfig(),
      '_disableExpensiveErrorDiagnostics',
    );
    const error = isWaiting
      ? Object.defineProperty(new Error(), 'message', {
          configurable: true,
          get: describe,
        })
      : new Error(describe());
    return Object.assign(error, { name: 'TestingLibraryElementError' });
  },
});

// With fake timers, `waitFor` and `findBy` advance the clock instead of
// sleeping. The clock also runs by itself, because user-event awaits a timer.
// Do not nest waits or run them concurrently: each one opens an `act` scope.
beforeEach(() => {
  jest.useFakeTimers({
    advanceTimers: 1,
    doNotFake: ['hrtime', 'performance', 'queueMicrotask', 'setImmediate'],
  });
});

beforeEach(hideLibraryWarnings);

afterEach(() => {
  cleanup();
  // Libraries reset their global state in timers, such as the focus to restore.
  act(() => jest.runOnlyPendingTimers());
  jest.useRealTimers();
  jest.restoreAllMocks();
});

// @ts-check
const { ModernFakeTimers } = require('@jest/fake-timers');
const { ModuleMocker } = require('jest-mock');

const MOCKS = /** @type {const} */ ([
  'fn',
  'spyOn',
  'replaceProperty',
  'mocked',
  'isMockFunction',
  'clearAllMocks',
  'resetAllMocks',
  'restoreAllMocks',
]);
const TIMERS = /** @type {const} */ ([
  'advanceTimersByTime',
  'advanceTimersByTimeAsync',
  'clearAllTimers',
  'runAllTimers',
  'runAllTimersAsync',
  'getTimerCount',
  'runOnlyPendingTimers',
  'runOnlyPendingTimersAsync',
  'setSystemTime',
  'getRealSystemTime',
  'now',
  'useRealTimers',
]);

/**
 * The `jest` global, with Jest's own mocks and fake timers.
 *
 * @param {import('@jest/types').Config.ProjectConfig} config
 */
function createJestObject(config) {
  const mocker = new ModuleMocker(globalThis);
  const timers = new ModernFakeTimers({ config, global: globalThis });
  return {
    ...Object.fromEntries([
      ...MOCKS.map(name => [name, mocker[name].bind(mocker)]),
      ...TIMERS.map(name => [name, timers[name].bind(timers)]),
    ]),
    /** @param {import('@jest/types').Config.FakeTimersConfig} [options] */
    useFakeTimers(options = {}) {
      // Without a sandbox, Node.js's own streams would wait for a fake nextTick.
      const doNotFake = [...(options.doNotFake ?? []), 'nextTick'];
      timers.useFakeTimers(/** @type {object} */ ({ ...options, doNotFake }));
    },
    /** @param {number} ms */
    setTimeout(ms) {
      Reflect.set(globalThis, Symbol.for('TEST_TIMEOUT_SYMBOL'), ms);
    },
    mock() {
      throw new Error(
        'jest.mock() is not available, because test files share their modules. Pass the dependency as a parameter.',
      );
    },
  };
}

module.exports = { createJestObject };

// @ts-check
// @ts-expect-error: jest-circus has no types for this entry point.
const runWithCircus = require('jest-circus/runner').default;
const fs = require('node:fs');
const { dirname, join } = require('node:path');
const { installBrowserGlobals } = require('./browser');
const { createJestObject } = require('./jestObject');
const loaders = require('./loaders');
const { retainStyleSheets } = require('./styleSheets');
const { isIntegrationFile, keepTestsOf } = require('./suites');

/** @typedef {import('@jest/types').Config.ProjectConfig} ProjectConfig */

const CIRCUS_STATE = [
  'JEST_STATE_SYMBOL',
  'EVENT_HANDLERS',
  'TEST_TIMEOUT_SYMBOL',
];
const HOOKS = /** @type {const} */ ([
  'beforeAll',
  'beforeEach',
  'afterEach',
  'afterAll',
]);

/**
 * Cleanup hooks that libraries register when they are loaded, which happens
 * only once. Each later file registers them again.
 *
 * @type {Array<{ name: (typeof HOOKS)[number], args: Parameters<jest.Lifecycle> }>}
 */
const libraryHooks = [];

/** @type {(() => void) | undefined} */
let prepared;

/**
 * @param {ProjectConfig} config
 * @returns {() => void} undoes the global changes of a test file
 */
function prepare(config) {
  const browser = config.testEnvironmentOptions.platform === 'browser';
  const resetPage = browser ? installBrowserGlobals() : undefined;
  loaders.installLoaders(browser);
  const jest = createJestObject(config);
  Object.assign(globalThis, { jest });
  const env = { ...process.env };
  return () => {
    jest.useRealTimers();
    jest.restoreAllMocks();
    resetPage?.();
    loaders.forgetPerFileModules();
    Object.keys(process.env).forEach(name => delete process.env[name]);
    Object.assign(process.env, env);
  };
}

/**
 * Loads jest-circus with empty state, which it stores in global symbols.
 *
 * @param {string} file
 */
function loadCircus(file) {
  Object.getOwnPropertySymbols(globalThis)
    .filter(symbol => CIRCUS_STATE.includes(symbol.description ?? ''))
    .forEach(symbol => Reflect.deleteProperty(globalThis, symbol));
  delete require.cache[file];
  return require(file);
}

/**
 * Runs the tests of one file that belong to the suite.
 *
 * @param {{
 *   path: string,
 *   config: ProjectConfig,
 *   globalConfig: import('@jest/types').Config.GlobalConfig,
 *   suite: string,
 * }} options
 * @returns {Promise<import('@jest/test-result').TestResult | undefined>}
 * nothing if all tests of the file belong to the other suite
 */
async function runFile({ path, config, globalConfig, suite }) {
  const reset = (prepared ??= prepare(config));
  const start = Date.now();
  let inOtherSuite = false;
  const noop = () => {};
  const environment = {
    global: globalThis,
    /**
     * @param {import('@jest/types').Circus.Event} event
     * @param {import('@jest/types').Circus.State} state
     */
    handleTestEvent({ name }, { rootDescribeBlock: root }) {
      if (name === 'test_fn_success' && 'document' in globalThis) {
        retainStyleSheets();
      }
      if (name === 'run_start' && root.children.length > 0) {
        inOtherSuite = !keepTestsOf(root, suite, isIntegrationFile(path));
        root.hooks = inOtherSuite ? [] : root.hooks;
      }
    },
  };
  const runtime = {
    requireInternalModule: loadCircus,
    requireModule() {
      replayLibraryHooks();
      setupFilesOf(path).forEach(file => require(file));
      require(path);
    },
    unstable_shouldLoadAsEsm: () => false,
    setGlobalsForRuntime: noop,
    enterTestCode: noop,
    leaveTestCode: noop,
  };
  try {
    /** @type {import('@jest/test-result').TestResult} */
    const result = await runWithCircus(
      globalConfig,
      config,
      environment,
      runtime,
      path,
    );
    const end = Date.now();
    const slow = end - start > config.slowTestThreshold * 1000;
    Object.assign(result.perfStats, { start, end, runtime: end - start, slow });
    // The details may be circular, and the messages have their content.
    result.testResults.forEach(test => (test.failureDetails = []));
    return inOtherSuite ? undefined : result;
  } finally {
    reset();
  }
}

function replayLibraryHooks() {
  libraryHooks.forEach(({ name, args }) => globalThis[name](...args));
  for (const name of HOOKS) {
    const register = globalThis[name];
    globalThis[name] = (...args) => {
      if (loaders.isLoadingSharedModule()) {
        libraryHooks.push({ name, args });
      }
      register(...args);
    };
  }
}

/**
 * The `src/setupTests.ts` of the file's package, as the Backstage CLI loads it.
 *
 * @param {string} file
 * @returns {string[]}
 */
function setupFilesOf(file) {
  const dir = dirname(file);
  return fs.existsSync(join(dir, 'package.json'))
    ? [join(dir, 'src/setupTests.ts')].filter(fs.existsSync)
    : setupFilesOf(dir);
}

module.exports = { runFile };

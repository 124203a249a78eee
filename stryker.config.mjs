/*
 * Stryker configuration. scripts/mutation.mjs sets the directory and the files
 * to mutate.
 */
const tests = (process.env.MUTATION_TESTS ?? '').split(',');
const report = process.env.MUTATION_REPORT ?? '.test-results/mutation';

/** @type {import('@stryker-mutator/api/core').PartialStrykerOptions} */
export default {
  plugins: [import.meta.resolve('@stryker-mutator/jest-runner')],
  testRunner: 'jest',
  // Lets Jest require the dependencies that are ES modules.
  testRunnerNodeArgs: ['--experimental-vm-modules'],
  jest: {
    enableFindRelatedTests: false,
    config: {
      testMatch: tests.map(it => `<rootDir>/src/${it}/**/*.test.ts`),
      // Property tests would multiply the time of each mutant.
      testPathIgnorePatterns: ['properties', '\\.integration\\.'],
      transform: { '\\.ts$': '@swc/jest' },
    },
  },
  coverageAnalysis: 'perTest',
  // A mutant that runs when its module loads would repeat all tests.
  ignoreStatic: true,
  concurrency: 1,
  // Generous, so that a busy machine causes no timeouts. Infinite loops are
  // detected by hit counts.
  timeoutMS: 120_000,
  reporters: ['progress-append-only', 'clear-text', 'json', 'html'],
  clearTextReporter: {
    allowColor: false,
    logTests: false,
    reportTests: false,
    reportScoreTable: true,
  },
  jsonReporter: { fileName: `${report}/mutation.json` },
  htmlReporter: { fileName: `${report}/index.html` },
  thresholds: { high: 95, low: 90, break: null },
  allowConsoleColors: false,
  checkers: [],
  disableTypeChecks: '**/*.ts',
};

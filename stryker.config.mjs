/*
 * Stryker configuration. scripts/mutation.mjs sets the directory and the files
 * to mutate.
 */
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const report = process.env.MUTATION_REPORT ?? '.test-results/mutation';

/** @type {import('@stryker-mutator/api/core').PartialStrykerOptions} */
export default {
  plugins: [require.resolve('./scripts/lib/pureTestRunner.mjs')],
  testRunner: 'pure',
  coverageAnalysis: 'perTest',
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

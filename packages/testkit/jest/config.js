// @ts-check
const { availableParallelism } = require('node:os');
const path = require('node:path');
const { selectedSuite } = require('./suites');

const root = path.resolve(__dirname, '../../..');
const BROWSER_PACKAGES = [
  'plugins/promotions',
  'packages/app',
  'packages/app-legacy',
  'packages/demo-sign-in',
];

/**
 * @param {'node' | 'browser'} platform
 * @returns {import('@jest/types').Config.InitialProjectOptions}
 */
function project(platform) {
  return {
    displayName: platform,
    rootDir: root,
    roots: ['bench', 'demo', 'packages', 'plugins', 'tests'],
    modulePathIgnorePatterns: ['/dist/'],
    runner: require.resolve('./runner'),
    testEnvironmentOptions: { platform },
    cacheDirectory: path.join(root, 'node_modules/.cache/promotions/jest'),
    // The runner compiles the files itself.
    transform: {},
  };
}

/** @type {import('@jest/types').Config.InitialOptions} */
module.exports = {
  rootDir: root,
  // Several times what the slowest test needs, so that a busy machine passes.
  testTimeout: selectedSuite() === 'unit' ? 30_000 : 120_000,
  // One more than the cores, since tests also wait. Each worker needs about 1 GB.
  maxWorkers: Math.min(availableParallelism() + 1, 6),
  projects: [
    {
      ...project('node'),
      testMatch: ['**/*.test.ts?(x)'],
      testPathIgnorePatterns: BROWSER_PACKAGES.map(dir => `<rootDir>/${dir}/`),
    },
    {
      ...project('browser'),
      testMatch: BROWSER_PACKAGES.map(
        dir => `<rootDir>/${dir}/**/*.test.ts?(x)`,
      ),
    },
  ],
};

// @ts-check
// What `yarn test` in a package adds to Backstage's Jest configuration. It cannot
// be in the root package.json, because Jest rejects that beside jest.config.js.

/** @type {import('@jest/types').Config.InitialOptions} */
module.exports = {
  setupFiles: [require.resolve('./jest/sandbox')],
  testPathIgnorePatterns: ['/node_modules/', '\\.integration\\.test\\.'],
  // Code is several times slower in a sandbox and with coverage.
  testTimeout: 120_000,
  // Sandboxes leak, and the backend's files fill the heap of a single worker.
  workerIdleMemoryLimit: '1500MB',
};

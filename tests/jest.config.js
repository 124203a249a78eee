// For `yarn test`. Backstage's own configuration only finds tests in `src`.
module.exports = {
  preset: '@promotions/testkit',
  rootDir: __dirname,
  testMatch: ['**/*.test.ts'],
  transform: { '\\.[cm]?[jt]s$': '@backstage/cli/config/jestSwcTransform' },
  // Some dependencies are only published as ES modules.
  transformIgnorePatterns: ['/node_modules/(ajv|knex|typescript)/'],
};

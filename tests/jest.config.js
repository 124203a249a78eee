// For `yarn test`. Backstage's own configuration only finds tests in `src`.
module.exports = {
  preset: '@promotions/testkit',
  rootDir: __dirname,
  testMatch: ['**/*.test.ts'],
  transform: { '\\.[cm]?[jt]s$': '@backstage/cli/config/jestSwcTransform' },
};

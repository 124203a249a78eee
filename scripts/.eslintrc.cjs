const { createConfigForRole } = require('@backstage/cli/config/eslint-factory');
const { withProjectRules } = require('./lib/eslintConfig.cjs');

module.exports = withProjectRules(
  createConfigForRole(__dirname, 'cli', {
    rules: {
      // The scripts are not a package: the root declares what they import.
      '@backstage/no-undeclared-imports': 'off',
    },
  }),
);

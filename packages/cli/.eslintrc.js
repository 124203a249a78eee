const { packageConfig } = require('../../scripts/lib/eslintConfig.cjs');

module.exports = packageConfig(__dirname, {
  rules: {
    // Everything is bundled, so all dependencies are development dependencies.
    '@backstage/no-undeclared-imports': 'off',
  },
});

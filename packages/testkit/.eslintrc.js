const { packageConfig } = require('../../scripts/lib/eslintConfig.cjs');

module.exports = packageConfig(__dirname, {
  rules: {
    // Tests and benchmarks assemble backends from plugins.
    '@backstage/no-mixed-plugin-imports': 'off',
  },
});

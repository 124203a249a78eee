const { packageConfig } = require('../scripts/lib/eslintConfig.cjs');

module.exports = packageConfig(__dirname, {
  rules: {
    // The history is simulated with the real backend plugin.
    '@backstage/no-mixed-plugin-imports': 'off',
  },
});

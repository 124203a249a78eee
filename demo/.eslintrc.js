module.exports = require('@backstage/cli/config/eslint-factory')(__dirname, {
  rules: {
    // The history is simulated with the real backend plugin.
    '@backstage/no-mixed-plugin-imports': 'off',
  },
});

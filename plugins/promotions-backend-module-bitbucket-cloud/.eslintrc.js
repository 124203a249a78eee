const { packageConfig } = require('../../scripts/lib/eslintConfig.cjs');

module.exports = packageConfig(__dirname, {
  overrides: [
    {
      // Tests run with the real Promotions backend.
      files: ['**/*.test.ts', '**/__testUtils__/**'],
      rules: { '@backstage/no-mixed-plugin-imports': 'off' },
    },
  ],
});

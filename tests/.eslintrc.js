const { packageConfig } = require('../scripts/lib/eslintConfig.cjs');

module.exports = packageConfig(__dirname, {
  rules: {
    // Tests and benchmarks assemble backends from plugins.
    '@backstage/no-mixed-plugin-imports': 'off',
    'jest/expect-expect': [
      'warn',
      { assertFunctionNames: ['expect', 'expectMostlyTrue', '*.expectCards'] },
    ],
  },
  overrides: [
    {
      // These scenarios combine the test helpers of several packages.
      files: [
        'annotations/**',
        'canaries/**',
        'e2e/screens/{canaries,serving,situations}.ts',
        'flux/**',
        'guards/**',
        'import/**',
        'installation/workspace/**',
        'journeys/**',
        'oracle/**',
        'pairs/**',
        'restore/**',
        'facts/**',
        'docs/{prometheus,recipe,recipeRoles,signIn}.integration.test.ts',
        'forges/lib/forges.ts',
      ],
      rules: { '@backstage/no-relative-monorepo-imports': 'off' },
    },
    {
      // Tests call these helpers and scenarios.
      files: [
        'flux/{lib,scenarios}/**',
        'annotations/Portal.ts',
        'canaries/{situations.ts,lib/**}',
        'journeys/lib/FluxTarget.ts',
      ],
      rules: { 'jest/no-standalone-expect': 'off' },
    },
  ],
});

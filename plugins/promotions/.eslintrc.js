const { layeredConfig } = require('../../scripts/lib/layers.cjs');

module.exports = layeredConfig(__dirname, {
  entryPoints: ['index.ts', 'home.ts', 'legacy.ts', 'plugin.ts'],
  layers: [
    'legacy',
    'extensions',
    'fleet',
    'admin',
    'trains',
    'pipeline',
    'metrics',
    'promotion',
    'ui',
    'navigation',
    'data',
    'model',
    'texts',
  ],
  overrides: [
    {
      files: ['src/**'],
      excludedFiles: ['*.test.*', '**/__testUtils__/**'],
      rules: {
        '@typescript-eslint/no-restricted-imports': [
          'error',
          {
            patterns: [
              {
                group: ['@promotions/*/internal', '@promotions/*/planner'],
                message:
                  'Pages use the `/pages` entry point of promotions-common. Prefer a field of the API to a new export there.',
              },
            ],
          },
        ],
      },
    },
  ],
});

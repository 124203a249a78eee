const { layeredConfig } = require('../../scripts/lib/layers.cjs');

module.exports = layeredConfig(__dirname, {
  entryPoints: ['index.ts', 'internal.ts', 'pages.ts'],
  layers: [
    'views',
    'api',
    'findings',
    'rules',
    'execution',
    'serving',
    'document',
    'expression',
    'versions',
    'windows',
    'model',
    'lib',
  ],
  sublayers: {
    rules: ['candidate', 'decision', 'objections', 'lookup', 'availability'],
  },
});

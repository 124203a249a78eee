const { join } = require('node:path');
const { packageConfig } = require('./eslintConfig.cjs');

/**
 * Returns the ESLint configuration of a package in which each layer may import
 * only the layers below it, types included.
 *
 * @param packageDir - The directory of the package.
 * @param layers - Folders or files in `src`, from top to bottom.
 * @param entryPoints - Files in `src` that no layer may import.
 * @param overrides - More ESLint overrides.
 * @param sublayers - For a layer, its own folders or files, from top to bottom.
 */
function layeredConfig(
  packageDir,
  { layers, entryPoints, sublayers = {}, overrides = [] },
) {
  const config = packageConfig(packageDir);
  const inSrc = name => join(packageDir, 'src', name);
  const zonesOf = (order, above = []) =>
    order.map((layer, index) => ({
      target: inSrc(layer),
      from: [...above, ...order.slice(0, index)].map(inSrc),
      message: `${layer} may import only the layers below it. Move the code down, or pass it in.`,
    }));
  const zones = [
    ...zonesOf(layers, entryPoints),
    // The top sublayer may import all others.
    ...Object.entries(sublayers).flatMap(([layer, names]) =>
      zonesOf(names.map(name => `${layer}/${name}`)).slice(1),
    ),
  ];
  return {
    ...config,
    overrides: [
      ...config.overrides,
      ...overrides,
      {
        files: ['src/**/*.ts', 'src/**/*.tsx'],
        // Tests assemble several layers.
        excludedFiles: ['*.test.ts', '*.test.tsx', '**/__testUtils__/**'],
        settings: {
          'import/resolver': { node: { extensions: ['.ts', '.tsx', '.js'] } },
        },
        rules: { 'import/no-restricted-paths': ['error', { zones }] },
      },
    ],
  };
}

module.exports = { layeredConfig };

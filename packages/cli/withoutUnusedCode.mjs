// An esbuild plugin that removes code which the program never uses, but which
// esbuild cannot remove by itself. Every start would load it. Without the
// plugin, the bundle has 21 MB instead of 6.5 MB, and imports the native
// `fsevents`, which cannot be bundled.
import { readFileSync } from 'node:fs';

export const withoutUnusedCode = {
  name: 'without-unused-code',
  setup(build) {
    // Zod imports its English messages directly.
    build.onLoad({ filter: /zod[\\/]v4[\\/]locales[\\/]index\.js$/ }, () => ({
      contents: 'export {};',
    }));

    // Files are read once. The rest of the loader needs the TypeScript compiler.
    build.onLoad({ filter: /config-loader[\\/]dist[\\/]index\./ }, () => ({
      contents:
        "export { FileConfigSource } from './sources/FileConfigSource.cjs.js';",
    }));
    build.onLoad({ filter: /[\\/]chokidar[\\/]index\.js$/ }, () => ({
      contents: '',
    }));

    // The constants share files with models that need Ajv and another Zod.
    build.onLoad({ filter: /catalog-model[\\/]dist[\\/]/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll(
        '= createCatalogModelLayer(',
        '= /* @__PURE__ */ createCatalogModelLayer(',
      ),
    }));
  },
};

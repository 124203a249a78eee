// @ts-check
const fs = require('node:fs');
const Module = require('node:module');
const path = require('node:path');
const { compile, enableBytecodeCache } = require('../compile');
require('./workerThreads');

/** Modules that may hold the state of a test. Each test file gets its own copy. */
const PER_FILE = /\.test\.tsx?$|[\\/](__testUtils__[\\/]|setupTests\.ts$)/;
const ES_MODULE = /^(import|export)\b(?!\()/m;
const BACKSTAGE = /node_modules[\\/]@backstage[\\/]/;
const COMMAND_LINE = /packages[\\/]cli[\\/]src[\\/]/;
const ASSETS = ['.css', '.svg', '.png', '.jpg', '.gif', '.woff', '.woff2'];

/** A CSS module in which each class has its own name. */
const CLASS_NAMES = new Proxy(
  {},
  { get: (_, name) => name !== '__esModule' && name },
);

/** @type {string[]} */
const loading = [];

/** @param {string} file */
const isPerFile = file => !file.includes('node_modules') && PER_FILE.test(file);

/**
 * @param {string} file
 * @param {string} source
 * @param {boolean} browser
 */
function chooseModuleOptions(file, source, browser) {
  if (browser) {
    // Like a bundler, load only the parts of Backstage that are used.
    return BACKSTAGE.test(file) ? { lazy: { patterns: ['.'] } } : {};
  }
  // Node.js runs import() itself, but cannot load the command line's TypeScript.
  // Files without one get no option, so that `register` reuses their code.
  return source.includes('import(') && !COMMAND_LINE.test(file)
    ? { ignoreDynamic: true }
    : {};
}

/**
 * Lets `require` load TypeScript. For the browser platform it also loads what
 * only a bundler can: styles, images, and ES modules whose imports Node.js
 * cannot resolve.
 *
 * @param {boolean} browser
 */
function installLoaders(browser) {
  /** @type {(module: any, file: string) => void} */
  const transform = (module, file) => {
    const source = fs.readFileSync(file, 'utf8');
    const options = chooseModuleOptions(file, source, browser);
    module._compile(compile(file, source, options), file, 'commonjs');
  };
  const loaders = require.extensions;
  const native = loaders['.js'];
  /** @type {(load: typeof transform) => typeof transform} */
  const tracked = load => (module, file) => {
    loading.push(file);
    try {
      load(module, file);
    } finally {
      loading.pop();
    }
  };
  loaders['.ts'] = loaders['.tsx'] = tracked(transform);
  loaders['.js'] = tracked((module, file) =>
    browser && ES_MODULE.test(fs.readFileSync(file, 'utf8'))
      ? transform(module, file)
      : native(module, file),
  );
  for (const extension of browser ? ASSETS : []) {
    loaders[extension] = (asset, file) => {
      asset.exports = file.endsWith('.module.css')
        ? CLASS_NAMES
        : path.basename(file);
    };
  }
  enableBytecodeCache();
  process.setSourceMapsEnabled(true);
  // Reading the source maps of dependencies takes seconds and much memory.
  Module.setSourceMapsSupport?.(true, { nodeModules: false });
}

/** Whether the caller runs at the top level of a module that later files reuse. */
function isLoadingSharedModule() {
  return loading.length > 0 && !isPerFile(loading[loading.length - 1]);
}

function forgetPerFileModules() {
  for (const file of Object.keys(require.cache).filter(isPerFile)) {
    const { parent } = /** @type {NodeModule} */ (require.cache[file]);
    parent?.children.splice(0);
    delete require.cache[file];
  }
}

module.exports = {
  forgetPerFileModules,
  installLoaders,
  isLoadingSharedModule,
};

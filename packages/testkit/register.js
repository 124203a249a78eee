// @ts-check
/*
 * Runs TypeScript with `node --require @promotions/testkit/register`. Like the
 * Backstage CLI's nodeTransform.cjs, but each file is compiled only once.
 *
 * `import()` is compiled to `require`, which saves starting a thread for module
 * hooks. It takes a package name or a path, not a URL, and cannot load an ES
 * module that has a top-level `await`.
 */
const fs = require('node:fs');
const Module = require('node:module');
const { compile, enableBytecodeCache } = require('./compile');

/**
 * @param {{ _compile(code: string, filename: string, format: string): void }} module
 * @param {string} filename
 */
function load(module, filename) {
  const code = compile(filename, fs.readFileSync(filename, 'utf8'));
  module._compile(code, filename, 'commonjs');
}

Object.assign(require.extensions, { '.ts': load });

enableBytecodeCache();
// Node.js saves the compile cache on exit, which a killed process never reaches.
setImmediate(() => Module.flushCompileCache?.()).unref();

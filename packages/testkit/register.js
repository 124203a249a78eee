// @ts-check
/*
 * Runs TypeScript with `node --require @promotions/testkit/register`. Like the
 * Backstage CLI's nodeTransform.cjs, but each file is compiled only once.
 *
 * `import()` is compiled to `require`, which saves starting a thread for module
 * hooks. It takes a package name or a path, not a URL, and cannot load an ES
 * module that has a top-level `await`.
 */
const { createHash, randomUUID } = require('node:crypto');
const fs = require('node:fs');
const Module = require('node:module');
const path = require('node:path');

const CACHE = path.resolve(__dirname, '../../node_modules/.cache/promotions');
const COMPILER_VERSION = require('@swc/core/package.json').version;

/** @type {import('@swc/core').Options} */
const OPTIONS = {
  swcrc: false,
  sourceMaps: 'inline',
  inlineSourcesContent: false,
  module: { type: 'commonjs' },
  jsc: { target: 'es2023', parser: { syntax: 'typescript' } },
};

/** @param {string} filename */
function transform(filename) {
  const source = fs.readFileSync(filename, 'utf8');
  const key = createHash('sha1')
    .update(JSON.stringify([COMPILER_VERSION, OPTIONS, filename]))
    .update(source)
    .digest('hex');
  const cached = path.join(CACHE, 'register', key);
  try {
    return fs.readFileSync(cached, 'utf8');
  } catch {
    const { transformSync } = require('@swc/core');
    const { code } = transformSync(source, { ...OPTIONS, filename });
    store(cached, code);
    return code;
  }
}

/**
 * Writes atomically, because processes share the cache and may be killed.
 *
 * @param {string} file
 * @param {string} code
 */
function store(file, code) {
  const temporary = `${file}.${randomUUID()}`;
  try {
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(temporary, code);
    fs.renameSync(temporary, file);
  } catch {
    // A read-only cache only makes the next start slower.
  }
}

/**
 * @param {{ _compile(code: string, filename: string, format: string): void }} module
 * @param {string} filename
 */
function load(module, filename) {
  module._compile(transform(filename), filename, 'commonjs');
}

Object.assign(require.extensions, { '.ts': load });

Module.enableCompileCache?.(path.join(CACHE, 'compiled'));
// Node.js saves the compile cache on exit, which a killed process never reaches.
setImmediate(() => Module.flushCompileCache?.()).unref();

// @ts-check
const { createHash, randomUUID } = require('node:crypto');
const fs = require('node:fs');
const Module = require('node:module');
const path = require('node:path');

const CACHE = path.resolve(__dirname, '../../node_modules/.cache/promotions');
const COMPILER_VERSION = require('@swc/core/package.json').version;

/**
 * Compiles a module to CommonJS. All processes share one cache on disk.
 *
 * @param {string} filename
 * @param {string} source
 * @param {object} [moduleOptions] - added to SWC's `module` options
 */
function compile(filename, source, moduleOptions) {
  /** @type {import('@swc/core').Options} */
  const options = {
    filename,
    swcrc: false,
    inputSourceMap: false,
    sourceMaps: filename.includes('node_modules') ? false : 'inline',
    inlineSourcesContent: false,
    module: { type: 'commonjs', ...moduleOptions },
    jsc: {
      target: 'es2023',
      parser: /\.tsx?$/.test(filename)
        ? { syntax: 'typescript', tsx: filename.endsWith('.tsx') }
        : { syntax: 'ecmascript' },
      transform: { react: { runtime: 'automatic' } },
    },
  };
  const key = createHash('sha1')
    .update(JSON.stringify([COMPILER_VERSION, options]))
    .update(source)
    .digest('hex');
  const cached = path.join(CACHE, 'commonjs', key);
  try {
    return fs.readFileSync(cached, 'utf8');
  } catch {
    const { code } = require('@swc/core').transformSync(source, options);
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

/** Shares V8's bytecode between processes. */
function enableBytecodeCache() {
  Module.enableCompileCache?.(path.join(CACHE, 'compiled'));
}

module.exports = { compile, enableBytecodeCache };

// @ts-check
// Lets a worker thread start from a TypeScript file. Threads inherit neither
// Jest's transforms nor the loaders of the main thread.
const threads = require('node:worker_threads');

class TypeScriptWorker extends threads.Worker {
  /**
   * @param {string | URL} file
   * @param {import('node:worker_threads').WorkerOptions} [options]
   */
  constructor(file, options) {
    const execArgv = ['--require', require.resolve('../register.js')];
    super(file, /\.ts$/.test(`${file}`) ? { execArgv, ...options } : options);
  }
}

// Jest loads this file into each sandbox, but they share Node.js's modules.
if (threads.Worker.name !== TypeScriptWorker.name) {
  Object.assign(threads, { Worker: TypeScriptWorker });
}

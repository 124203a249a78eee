// Preloaded into the demo's processes. Their stdin is a pipe from the parent,
// so they exit when the parent dies, even by SIGKILL.
const { isMainThread } = require('node:worker_threads');

if (isMainThread) {
  process.stdin.on('end', () => process.kill(process.pid, 'SIGTERM'));
  process.stdin.on('error', () => {});
  process.stdin.resume();
  process.stdin.unref();
}

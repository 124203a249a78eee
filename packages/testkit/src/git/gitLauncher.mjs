// The process behind launchGit.ts. It exits after its parent and its commands.
import { execFile } from 'node:child_process';

const running = new Map();

// Ctrl+C must not end it before its parent has shut down.
process.on('SIGINT', () => {});

process.on('message', ({ id, call }) => {
  // A message without a call terminates the command.
  if (!call) {
    running.get(id)?.kill();
    return;
  }
  const { args, cwd, env, input } = call;
  const respond = (error, stdout = Buffer.alloc(0), stderr = '') => {
    running.delete(id);
    const failure = error && (`${stderr}`.trim() || error.message);
    process.send({ id, result: { stdout, failure } }, () => {});
  };
  try {
    const options = { cwd, env, encoding: 'buffer', maxBuffer: Infinity };
    const child = execFile('git', args, options, respond);
    running.set(id, child);
    // git may exit without reading its input.
    child.stdin.on('error', () => {}).end(input);
  } catch (error) {
    respond(error);
  }
});

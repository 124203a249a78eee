import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { root } from '../root.mjs';

/** Runs Yarn in the root folder. If it fails, prints its output and exits. */
export async function yarn(args, env = {}) {
  const child = spawn('yarn', args, {
    cwd: root,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    shell: process.platform === 'win32',
  });
  const output = [];
  child.stdout.on('data', chunk => output.push(chunk));
  child.stderr.on('data', chunk => output.push(chunk));
  const [status] = await once(child, 'close');
  if (status !== 0) {
    console.error(Buffer.concat(output).toString());
    console.error(`yarn ${args.join(' ')} failed.`);
    process.exit(1);
  }
}

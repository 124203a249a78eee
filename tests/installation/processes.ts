import { ChildProcess, spawn, SpawnOptions } from 'node:child_process';
import { once } from 'node:events';

/** Ctrl-C does not reach a process group of its own, so it ends with this process. */
export function spawnGroup(
  command: string,
  args: string[],
  options: SpawnOptions,
): ChildProcess {
  const child = spawn(command, args, { ...options, detached: true });
  process.once('exit', () => void killGroup(child));
  return child;
}

/** Ends such a process, and all that it has started. */
export async function killGroup(child?: ChildProcess): Promise<void> {
  if (child?.pid && child.exitCode === null && child.signalCode === null) {
    const exited = once(child, 'exit');
    process.kill(-child.pid, 'SIGKILL');
    await exited;
  }
}

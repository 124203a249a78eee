import { ChildProcess, spawn, SpawnOptions } from 'node:child_process';
import { once } from 'node:events';

/** Spawns a process group, and kills it on exit because Ctrl-C does not reach it. */
export function spawnGroup(
  command: string,
  args: string[],
  options: SpawnOptions,
): ChildProcess {
  const child = spawn(command, args, { ...options, detached: true });
  process.once('exit', () => void killGroup(child));
  return child;
}

/** Kills a process from `spawnGroup` and its descendants. */
export async function killGroup(child?: ChildProcess): Promise<void> {
  if (child?.pid && child.exitCode === null && child.signalCode === null) {
    const exited = once(child, 'exit');
    process.kill(-child.pid, 'SIGKILL');
    await exited;
  }
}

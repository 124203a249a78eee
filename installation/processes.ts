import { ChildProcess } from 'node:child_process';
import { once } from 'node:events';

/** Ends a detached process, and all that it has started. */
export async function killGroup(child?: ChildProcess): Promise<void> {
  if (child?.pid && child.exitCode === null && child.signalCode === null) {
    const exited = once(child, 'exit');
    process.kill(-child.pid, 'SIGKILL');
    await exited;
  }
}

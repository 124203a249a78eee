import { ChildProcess, spawn } from 'node:child_process';
import path from 'node:path';

/** Cleans up the suite's processes and directories, however the suite exits. */
export class Guard {
  readonly #child: ChildProcess;

  constructor() {
    this.#child = spawn(process.execPath, [path.join(__dirname, 'guard.mjs')], {
      detached: true,
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    // The child exits when the IPC channel closes.
    this.#child.unref();
    this.#child.channel?.unref();
  }

  /**
   * Registers a directory for cleanup, with the process that currently uses it.
   */
  register(folder: string, pid?: number) {
    this.#child.send({ folder, pid });
  }
}

import { ChildProcess, spawn } from 'node:child_process';

/** A server that a test runs. It inherits only the PATH from the environment. */
export class Program {
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;
  #output = '';

  constructor(
    private readonly command: string,
    flags: Record<string, string | number | boolean>,
    before: string[] = [],
    env: Record<string, string> = {},
  ) {
    this.#child = spawn(
      command,
      [
        ...before,
        ...Object.entries(flags).map(([key, value]) => `--${key}=${value}`),
      ],
      {
        env: { PATH: process.env.PATH, NODE_ENV: 'test', ...env },
        stdio: ['ignore', 'ignore', 'pipe'],
      },
    );
    this.#child.stderr?.on('data', text => {
      this.#output = (this.#output + text).slice(-3000);
    });
    this.#child.on('error', () => {
      this.#output = 'This test requires it on the PATH.';
    });
    this.#closed = new Promise(resolve => this.#child.on('close', resolve));
  }

  assertRunning(): void {
    if (this.#child.exitCode !== null) {
      throw new Error(`${this.command} is not running. ${this.#output}`);
    }
  }

  async stop(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#closed;
  }
}

import { NO_NETWORK_SETTINGS } from '@promotions/testkit/net';
import { ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { until } from '../../faults/lib/until';
import { ROOT } from './pages';

/** A backend that runs from a TypeScript file in a child process. */
export class BackendProcess {
  /** The IPC messages of all runs. */
  readonly messages: unknown[] = [];
  /** The output of all runs, one JSON object per line. */
  log = '';
  #child?: ChildProcess;

  constructor(
    readonly url: string,
    private readonly file: string,
    private readonly configFiles: string[],
  ) {}

  /** Resolves when the backend is ready. */
  async start(): Promise<void> {
    const args = this.configFiles.flatMap(file => ['--config', file]);
    const child = fork(this.file, args, {
      cwd: ROOT,
      execArgv: ['--require', '@promotions/testkit/register'],
      env: {
        ...process.env,
        ...NO_NETWORK_SETTINGS,
        NODE_ENV: 'production',
        LOG_LEVEL: 'info',
      },
      silent: true,
    });
    this.#child = child;
    child.on('message', message => this.messages.push(message));
    for (const output of [child.stdout, child.stderr]) {
      output?.on('data', chunk => (this.log += chunk));
    }
    const readiness = `${this.url}/.backstage/health/v1/readiness`;
    await until(
      `${this.file} to start`,
      async () => child.exitCode !== null || (await fetch(readiness)).ok,
      120_000,
    );
    if (child.exitCode !== null) {
      throw new Error(`${this.file} exited:\n${this.log}`);
    }
  }

  send(message: object) {
    this.#child?.send(message);
  }

  async kill(): Promise<void> {
    if (this.#child?.kill('SIGKILL')) {
      await once(this.#child, 'exit');
    }
  }
}

import { ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { importScript } from '../e2e/Demo';
import { sidesOf } from './manual';
import { killGroup, spawnGroup } from './processes';

/** Unrestricted service token of the test. */
export const TOKEN = 'a-token-of-the-installation-test';

/** What a client sends to sign in as the user that `app-config.yaml` names. */
export interface SignIn {
  provider: string;
  headers: Record<string, string>;
  localStorage: Array<{ name: string; value: string }>;
}

/** A Backstage app in a temporary folder, in which a test follows the manual. */
export abstract class App {
  /** Environment variables of the app's commands and backend. */
  readonly environment: NodeJS.ProcessEnv;
  #backend?: ChildProcess;

  /** @param folder - removed with its parent */
  protected constructor(
    readonly folder: string,
    private readonly port: number,
    variables: NodeJS.ProcessEnv = {},
  ) {
    this.environment = { ...process.env, ...variables };
  }

  get url(): string {
    return `http://localhost:${this.port}`;
  }

  get logFile(): string {
    return path.join(this.folder, 'backend.log');
  }

  /** Starts the backend, which also serves the built frontend. */
  abstract start(): void;

  abstract signIn(): SignIn;

  read(file: string): string {
    return fs.readFileSync(path.join(this.folder, file), 'utf8');
  }

  write(file: string, text: string): void {
    fs.writeFileSync(path.join(this.folder, file), text);
  }

  append(file: string, text: string): void {
    this.write(file, `${this.read(file).trimEnd()}\n${text}\n`);
  }

  /** Applies a `diff` block of the manual, whose indentation must match. */
  patch(file: string, diff: string): void {
    const { before, after } = sidesOf(diff);
    const text = this.read(file);
    if (!text.includes(`\n${before}`)) {
      throw new Error(`${file} does not contain:\n${before}`);
    }
    this.write(
      file,
      text.replace(`\n${before}`, () => `\n${after}`),
    );
  }

  /** Runs shell commands in the root folder of the app, and returns their output. */
  async shell(commands: string): Promise<string> {
    const { runDownloading } = await importScript(
      'scripts/lib/runDownloading.mjs',
    );
    const lines: string[] = [];
    const succeeded = await runDownloading(
      'bash',
      ['-euo', 'pipefail', '-c', commands],
      {
        cwd: this.folder,
        env: this.environment,
        print: (line: string) => lines.push(line),
      },
    );
    if (!succeeded) {
      throw new Error(['Failed:', commands, ...lines.slice(-60)].join('\n'));
    }
    return lines.join('\n');
  }

  async stop(): Promise<void> {
    await killGroup(this.#backend);
  }

  /** The end of the backend's log, without request lines. */
  log(): string {
    const all = this.#backend ? fs.readFileSync(this.logFile, 'utf8') : '';
    return all.replace(/^.*incomingRequest.*\n/gm, '').slice(-5_000);
  }

  async remove(): Promise<void> {
    await this.stop();
    fs.rmSync(path.dirname(this.folder), { recursive: true, force: true });
  }

  /** Sets the app's port and the test's token. */
  protected writeLocalConfig(): void {
    const { url, port } = this;
    const access = {
      type: 'static',
      options: { token: TOKEN, subject: 'test' },
    };
    this.write(
      'app-config.local.yaml',
      JSON.stringify({
        app: { baseUrl: url },
        backend: {
          baseUrl: url,
          listen: { host: '127.0.0.1', port },
          auth: { externalAccess: [access] },
        },
      }),
    );
  }

  protected spawnBackend(program: string, args: string[], cwd: string): void {
    const log = fs.openSync(this.logFile, 'a');
    this.#backend = spawnGroup(program, args, {
      cwd,
      env: { ...this.environment, NODE_ENV: 'development' },
      stdio: ['ignore', log, log],
    });
  }
}

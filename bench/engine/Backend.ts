import { ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { freePorts } from '@promotions/testkit/net';
import { BenchDatabase } from './databases';
import type { Command, Reply } from './process';

/**
 * Limits the heap as a small container would. Without a limit, Node.js delays
 * garbage collection while the machine has free memory.
 */
const HEAP = '--max-old-space-size=300';

type ReplyTo<A extends Reply['command']> = Extract<Reply, { command: A }>;

const root = path.resolve(__dirname, '../..');

/** A backend in a child process. */
export class Backend {
  private constructor(
    private readonly child: ChildProcess,
    private readonly directory: string,
  ) {}

  /**
   * @param promotions - additional configuration under `promotions`
   * @param fixedPort - defaults to a free port
   * @param entry - the script to run; defaults to the plugin alone
   */
  static async start(
    database: BenchDatabase,
    promotions: object = {},
    fixedPort?: number,
    entry = path.join(__dirname, 'process.ts'),
  ): Promise<Backend> {
    const directory = fs.mkdtempSync(
      path.join(os.tmpdir(), 'promotions-bench-'),
    );
    const port = fixedPort ?? (await freePorts(1))[0];
    const config = path.join(directory, 'config.json');
    fs.writeFileSync(
      config,
      JSON.stringify(configOf(database, directory, promotions, port)),
    );
    const log = fs.openSync(path.join(directory, 'backend.log'), 'a');
    const child = spawn(
      process.execPath,
      [
        HEAP,
        '--require',
        '@promotions/testkit/register',
        entry,
        '--config',
        config,
      ],
      {
        cwd: root,
        env: { ...process.env, NODE_ENV: 'production', LOG_LEVEL: 'warn' },
        stdio: ['ignore', log, log, 'ipc'],
      },
    );
    const backend = new Backend(child, directory);
    await backend.#reply('ready');
    return backend;
  }

  /** Sends a command to the process and waits for its reply. */
  async send<A extends Command>(command: A): Promise<ReplyTo<A>> {
    const response = this.#reply(command);
    this.child.send(command);
    return response;
  }

  async stop(): Promise<void> {
    const exited = once(this.child, 'exit');
    this.child.kill('SIGKILL');
    await exited;
    fs.rmSync(this.directory, { recursive: true, force: true });
  }

  #reply<A extends Reply['command']>(command: A): Promise<ReplyTo<A>> {
    return new Promise((resolve, reject) => {
      const exit = () =>
        reject(
          new Error(
            `The backend exited: ${fs
              .readFileSync(path.join(this.directory, 'backend.log'), 'utf8')
              .slice(-2000)}`,
          ),
        );
      const listen = (reply: Reply) => {
        if (reply.command === command) {
          this.child.off('message', listen);
          this.child.off('exit', exit);
          resolve(reply as ReplyTo<A>);
        }
      };
      this.child.on('message', listen);
      this.child.on('exit', exit);
    });
  }
}

/** The configuration that every Backstage backend needs. */
export function backstageConfig(database: BenchDatabase, port: number): object {
  const baseUrl = `http://127.0.0.1:${port}`;
  return {
    app: { title: 'Bench', baseUrl },
    backend: {
      baseUrl,
      listen: { host: '127.0.0.1', port },
      database: database.config,
    },
    permission: { enabled: false },
  };
}

/** The default configuration, plus automatic promotion to `prod`. */
function configOf(
  database: BenchDatabase,
  directory: string,
  promotions: object,
  port: number,
): object {
  return {
    ...backstageConfig(database, port),
    promotions: {
      workingDirectory: path.join(directory, 'work'),
      documents: { refreshInterval: { hours: 24 } },
      policies: [{ name: 'all', stages: ['prod'], autoPromotion: true }],
      ...promotions,
    },
  };
}

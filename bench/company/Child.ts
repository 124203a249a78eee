import { ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';

type Commands = Record<string, (argument: any) => unknown>;

/** A script of this folder in its own process. */
export class Child<C extends Commands> {
  readonly #process: ChildProcess;
  readonly #log: string;
  #calls = 0;

  /** Appends the output to `<script>.log` in the directory. */
  constructor(
    script: string,
    directory: string,
    options: { args?: string[]; env?: object; nodeFlags?: string[] } = {},
  ) {
    this.#log = path.join(directory, `${script}.log`);
    const log = fs.openSync(this.#log, 'a');
    const { args = [], env, nodeFlags = [] } = options;
    this.#process = fork(path.join(__dirname, `${script}.ts`), args, {
      execArgv: ['--require', '@promotions/testkit/register', ...nodeFlags],
      env: { ...process.env, ...env },
      stdio: ['ignore', log, log, 'ipc'],
    });
    fs.closeSync(log);
  }

  get pid(): number {
    return this.#process.pid!;
  }

  call<N extends keyof C>(
    name: N,
    argument?: Parameters<C[N]>[0],
  ): Promise<Awaited<ReturnType<C[N]>>> {
    return new Promise((resolve, reject) => {
      const fail = () =>
        reject(new Error(fs.readFileSync(this.#log, 'utf8').slice(-3_000)));
      this.#process.once('exit', fail);
      const id = ++this.#calls;
      const receive = (reply: { id: number; result: never }) => {
        if (reply.id === id) {
          this.#process.off('exit', fail).off('message', receive);
          resolve(reply.result);
        }
      };
      this.#process.on('message', receive).send({ id, name, argument });
    });
  }

  async stop(): Promise<void> {
    if (this.#process.connected) {
      const exited = once(this.#process, 'exit');
      this.#process.disconnect();
      await exited;
    }
  }
}

/** Answers the calls of the parent's `Child`, and exits with the parent. */
export function serve<C extends Commands>(commands: C): C {
  process.on('disconnect', () => process.exit(0));
  process.on(
    'message',
    async (call: { id: number; name: string; argument: unknown }) => {
      try {
        process.send!({
          id: call.id,
          result: await commands[call.name](call.argument),
        });
      } catch (error) {
        console.error(error);
        process.exit(1);
      }
    },
  );
  return commands;
}

import { ChildProcess, spawn } from 'node:child_process';

/** A program to run. See `ProgramCall`. */
export interface Launch {
  command: string;
  args: string[];
  cwd: string;
  env: Record<string, string>;
  input?: string;
  maxOutput: number;
}

export type LaunchResult =
  | { kind: 'exited'; code: number; stdout: string; stderr: string }
  | { kind: 'tooMuchOutput' }
  | { kind: 'notStarted'; message: string; code?: string };

/** Without `launch`, it kills the program. */
type Request = { id: number; launch?: Launch };
type Response = { id: number; result: LaunchResult } | 'idle';

/**
 * The code of the launcher process. It is passed as text, so that it needs no
 * file in any build, and must not refer to anything outside itself.
 */
function serve(start: typeof spawn) {
  const isWindows = process.platform === 'win32';
  const children = new Map<number, ChildProcess>();
  const send = (response: Response) => process.send?.(response, () => {});
  const idle = setInterval(() => send('idle'), 30_000);
  const kill = (id: number) => {
    const pid = children.get(id)?.pid;
    try {
      process.kill(isWindows ? pid! : -pid!, 'SIGKILL');
    } catch {
      // The process has already exited.
    }
  };
  const run = (id: number, launch: Launch) =>
    new Promise<LaunchResult>((resolve, reject) => {
      const { command, args, cwd, env, input, maxOutput } = launch;
      // A separate process group, so that its children can be killed too.
      const child = start(command, args, { cwd, env, detached: !isWindows });
      children.set(id, child.once('error', reject));
      const outputs = [child.stdout, child.stderr].map(stream => {
        const output = { chunks: [] as Buffer[], size: 0 };
        stream?.on('data', (chunk: Buffer) => {
          output.size += chunk.length;
          if (output.size > maxOutput) {
            kill(id);
          } else {
            output.chunks.push(chunk);
          }
        });
        return output;
      });
      // The program may exit without reading its input.
      child.stdin?.on('error', () => {}).end(input ?? '');
      child.once('close', code => {
        const [stdout, stderr] = outputs.map(({ chunks }) =>
          Buffer.concat(chunks).toString(),
        );
        resolve(
          outputs.some(({ size }) => size > maxOutput)
            ? { kind: 'tooMuchOutput' }
            : { kind: 'exited', code: code ?? 128, stdout, stderr },
        );
      });
    });
  process.on('disconnect', () => process.exit());
  process.on('message', async ({ id, launch }: Request) => {
    idle.refresh();
    if (!launch) {
      kill(id);
      return;
    }
    const result = await run(id, launch).catch(
      ({ message, code }): LaunchResult => ({
        kind: 'notStarted',
        message,
        code,
      }),
    );
    children.delete(id);
    send({ id, result });
  });
}

/**
 * Starts programs from a small process of its own. Starting one copies the page
 * tables of its parent, which would block a backend for 10 to 30 ms each time.
 * The launcher exits when it is idle, and with the backend.
 */
class Launcher {
  readonly #pending = new Map<number, (result: LaunchResult) => void>();
  readonly #child = spawn(
    process.execPath,
    ['-e', `(${serve})(require('node:child_process').spawn)`],
    {
      env: {},
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      serialization: 'advanced',
      // Ctrl+C must not end it before the backend has shut down.
      detached: true,
      windowsHide: true,
    },
  );
  #nextId = 0;
  isAvailable = true;

  constructor() {
    this.#child.on('error', error => this.#close(error.message));
    this.#child.on('disconnect', () => this.#close('It has exited.'));
    this.#child.on('message', (response: Response) => {
      if (response !== 'idle') {
        this.#pending.get(response.id)?.(response.result);
      } else if (this.#pending.size === 0) {
        this.#close('It was idle.');
      }
    });
    this.#child.unref();
  }

  /** An abort kills the program, and the call ends once it has exited. */
  async run(launch: Launch, signal?: AbortSignal): Promise<LaunchResult> {
    const id = this.#nextId++;
    const send = (request: Request) => this.#child.send?.(request);
    const kill = () => send({ id });
    signal?.addEventListener('abort', kill, { once: true });
    this.#child.channel?.ref();
    try {
      return await new Promise(resolve => {
        this.#pending.set(id, resolve);
        send({ id, launch });
      });
    } finally {
      signal?.removeEventListener('abort', kill);
      this.#pending.delete(id);
      if (this.#pending.size === 0) {
        this.#child.channel?.unref();
      }
    }
  }

  #close(cause: string): void {
    this.isAvailable = false;
    this.#child.kill();
    const message = `The process that starts programs failed. ${cause}`;
    this.#pending.forEach(resolve => resolve({ kind: 'notStarted', message }));
  }
}

let launcher: Launcher | undefined;

/** Runs a program to its end. */
export function launchProgram(
  launch: Launch,
  signal?: AbortSignal,
): Promise<LaunchResult> {
  launcher = launcher?.isAvailable ? launcher : new Launcher();
  return launcher.run(launch, signal);
}

import { spawn } from 'node:child_process';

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
  | { kind: 'failed'; message: string; code?: string };

/** A message to the launcher. Without `launch`, it kills the program with that `id`. */
type Request = { id: number; launch?: Launch };
type Response = { id: number; pid?: number; result?: LaunchResult } | 'idle';

/*
 * These two functions are the code of the launcher process. They are passed as
 * text, so that they need no file in any build, and must not refer to anything
 * outside themselves.
 */

/* istanbul ignore next */
function killGroup(pid: number | undefined) {
  try {
    process.kill(process.platform === 'win32' ? pid! : -pid!, 'SIGKILL');
  } catch {
    // The program has not started, or has already exited.
  }
}

/* istanbul ignore next */
function serve(start: typeof spawn, kill: typeof killGroup) {
  const pids = new Map<number, number | undefined>();
  const send = (response: Response) => process.send?.(response, () => {});
  const idle = setInterval(() => send('idle'), 30_000);
  const run = (id: number, launch: Launch) =>
    new Promise<LaunchResult>((resolve, reject) => {
      const { command, args, cwd, env, input, maxOutput } = launch;
      const child = start(command, args, {
        cwd,
        env,
        // A separate process group, so that its children can be killed too.
        detached: process.platform !== 'win32',
        windowsHide: true,
      }).once('error', reject);
      pids.set(id, child.pid);
      send({ id, pid: child.pid });
      const outputs = [child.stdout, child.stderr].map(stream => {
        const output = { chunks: [] as Buffer[], size: 0 };
        stream?.on('data', (chunk: Buffer) => {
          output.size += chunk.length;
          if (output.size > maxOutput) {
            kill(child.pid);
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
  process.on('disconnect', () => {
    pids.forEach(kill);
    process.exit();
  });
  process.on('message', async ({ id, launch }: Request) => {
    idle.refresh();
    if (!launch) {
      kill(pids.get(id));
      return;
    }
    const result = await run(id, launch).catch(
      ({ message, code }): LaunchResult => ({
        kind: 'failed',
        message,
        code,
      }),
    );
    pids.delete(id);
    send({ id, result });
  });
}

/**
 * Starts programs from a small process of its own. Starting one copies the page
 * tables of its parent, which would block a backend for 10 to 30 ms each time.
 * The launcher exits when it is idle. It and its programs end with the backend.
 */
class Launcher {
  readonly #pending = new Map<
    number,
    { pid?: number; resolve(result: LaunchResult): void }
  >();
  readonly #child = spawn(
    process.execPath,
    ['-e', `(${serve})(require('node:child_process').spawn, ${killGroup})`],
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
    this.#child.on('message', (it: Response) => this.#onResponse(it));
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
        this.#pending.set(id, { resolve });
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

  #onResponse(response: Response): void {
    if (response === 'idle') {
      if (this.#pending.size === 0) {
        this.#close('It was idle.');
      }
      return;
    }
    const call = this.#pending.get(response.id);
    if (response.result) {
      call?.resolve(response.result);
    } else if (call) {
      call.pid = response.pid;
    }
  }

  /** Kills the programs too, so that a retry cannot overlap with them. */
  #close(cause: string): void {
    this.isAvailable = false;
    this.#child.kill();
    const message = `The process that starts programs failed. ${cause}`;
    for (const { pid, resolve } of this.#pending.values()) {
      killGroup(pid);
      resolve({ kind: 'failed', message });
    }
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

import { ChildProcess, fork } from 'node:child_process';

interface Call {
  args: string[];
  cwd?: string;
  /** The complete environment. */
  env: Record<string, string>;
  input?: string | Buffer;
}

interface Result {
  stdout: Buffer;
  /** Git's message, or null if it succeeded. */
  failure: string | null;
}

const pending = new Map<number, (result: Result) => void>();
let launcher: ChildProcess | undefined;
let nextId = 0;

function startLauncher() {
  const child = fork(require.resolve('./gitLauncher.mjs'), {
    execArgv: [],
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  const fail = () => {
    if (launcher !== child) {
      return;
    }
    launcher = undefined;
    const failure = 'The process that starts git has exited.';
    pending.forEach(resolve => resolve({ stdout: Buffer.alloc(0), failure }));
  };
  child.on('error', fail).on('disconnect', fail);
  child.on('message', ({ id, result }: { id: number; result: Result }) =>
    pending.get(id)?.(result),
  );
  child.unref();
  return child;
}

/**
 * Starts git from a small process, because forking a test worker takes longer
 * than most git commands. Unlike the product's `runProgram`, it passes binary
 * data, and lets a push finish if this process is killed.
 *
 * @param signal - terminates git
 */
export async function launchGit(
  call: Call,
  signal?: AbortSignal,
): Promise<Result> {
  const child = (launcher ??= startLauncher());
  const id = nextId++;
  const terminate = () => child.send({ id });
  signal?.addEventListener('abort', terminate);
  child.channel?.ref();
  try {
    return await new Promise(resolve => {
      pending.set(id, resolve);
      child.send({ id, call });
    });
  } finally {
    signal?.removeEventListener('abort', terminate);
    pending.delete(id);
    if (pending.size === 0) {
      child.channel?.unref();
    }
  }
}

import { ChildProcess, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { TerminalError } from './errors';

/**
 * Options for running an external program.
 *
 * @public
 */
export interface ProgramCall {
  /** A name on the PATH of `env`, or an absolute path. */
  command: string;
  args: string[];
  cwd: string;
  /** The complete environment. Nothing is inherited from the backend. */
  env: Record<string, string>;
  /** Standard input. */
  input?: string;
  signal?: AbortSignal;
  /** Maximum number of bytes on each of stdout and stderr. */
  maxOutput: number;
  /** Error messages for a missing program and for exceeding `maxOutput`. */
  messages: { missing: string; tooMuch: string };
}

/** @public */
export interface ProgramResult {
  /** The exit code; 128 if the process was killed by a signal. */
  code: number;
  stdout: string;
  stderr: string;
}

/**
 * Runs a program without a shell and returns its output.
 *
 * @throws TerminalError if the program is missing or exceeds the output limit,
 * or the signal's reason on abort, which kills the process and its children.
 *
 * @public
 */
export async function runProgram(call: ProgramCall): Promise<ProgramResult> {
  call.signal?.throwIfAborted();
  const child = spawn(call.command, call.args, {
    cwd: call.cwd,
    env: call.env,
    stdio: ['pipe', 'pipe', 'pipe'],
    // Use a separate process group, so that child processes can be killed too.
    detached: process.platform !== 'win32',
  });
  const stop = () => kill(child);
  call.signal?.addEventListener('abort', stop, { once: true });
  try {
    const result = await finish(child, call);
    call.signal?.throwIfAborted();
    return result;
  } finally {
    call.signal?.removeEventListener('abort', stop);
  }
}

async function finish(
  child: ChildProcess,
  call: ProgramCall,
): Promise<ProgramResult> {
  const stdout = collect(child, 'stdout', call);
  const stderr = collect(child, 'stderr', call);
  // The program may exit without reading its input.
  child.stdin?.on('error', () => {});
  child.stdin?.end(call.input ?? '');
  const code = await new Promise<number>((resolve, reject) => {
    child.once('error', error => reject(notStarted(error, call)));
    child.once('close', (exit, signal) => resolve(exit ?? (signal ? 128 : 1)));
  });
  return { code, stdout: stdout(), stderr: stderr() };
}

function collect(
  child: ChildProcess,
  stream: 'stdout' | 'stderr',
  { maxOutput, messages }: ProgramCall,
): () => string {
  const chunks: Buffer[] = [];
  let size = 0;
  child[stream]?.on('data', (chunk: Buffer) => {
    size += chunk.length;
    if (size > maxOutput) {
      kill(child);
    } else {
      chunks.push(chunk);
    }
  });
  return () => {
    if (size > maxOutput) {
      throw new TerminalError(messages.tooMuch);
    }
    return Buffer.concat(chunks).toString('utf8');
  };
}

function kill(child: ChildProcess): void {
  if (child.pid === undefined || child.exitCode !== null) {
    return;
  }
  try {
    if (process.platform === 'win32') {
      child.kill('SIGKILL');
    } else {
      process.kill(-child.pid, 'SIGKILL');
    }
  } catch {
    // The process has already exited.
  }
}

function notStarted(
  error: Error & { code?: string },
  { cwd, messages }: ProgramCall,
): Error {
  const missing = ['ENOENT', 'EACCES', 'ENOTDIR'].includes(error.code ?? '');
  return missing && existsSync(cwd)
    ? new TerminalError(messages.missing, { cause: error })
    : error;
}

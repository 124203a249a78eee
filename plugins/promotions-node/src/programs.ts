import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { TerminalError } from './errors';
import { launchProgram } from './launcher';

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
  const { command, args, cwd, env, input, maxOutput, signal, messages } = call;
  signal?.throwIfAborted();
  const result = await launchProgram(
    { command, args, cwd: resolve(cwd), env, input, maxOutput },
    signal,
  );
  signal?.throwIfAborted();
  switch (result.kind) {
    case 'exited':
      return {
        code: result.code,
        stdout: result.stdout,
        stderr: result.stderr,
      };
    case 'tooMuchOutput':
      throw new TerminalError(messages.tooMuch);
    default: {
      const { message, code } = result;
      const isMissing = ['ENOENT', 'EACCES', 'ENOTDIR'].includes(code ?? '');
      throw isMissing && existsSync(cwd)
        ? new TerminalError(messages.missing)
        : Object.assign(new Error(message), { code });
    }
  }
}

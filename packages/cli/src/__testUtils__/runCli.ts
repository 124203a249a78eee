import { Readable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { Io } from '../io';
import { runProgram } from '../program';

export interface CliOptions extends Partial<Pick<Io, 'env' | 'cwd' | 'now'>> {
  stdin?: string;
  isTTY?: boolean;
}

/** Starts the program in this process. Its sleeps are shortened. */
export function startCli(argv: string[], options: CliOptions = {}) {
  const output = { stdout: '', stderr: '' };
  const capture = (name: keyof typeof output) => ({
    write: (text: string) => (output[name] += text),
    isTTY: options.isTTY,
  });
  const interruption = new AbortController();
  const result = runProgram(argv, {
    stdin: Object.assign(Readable.from([options.stdin ?? '']), {
      isTTY: options.isTTY,
    }),
    stdout: capture('stdout'),
    stderr: capture('stderr'),
    env: options.env ?? {},
    cwd: options.cwd ?? process.cwd(),
    signal: interruption.signal,
    now: options.now ?? Date.now,
    sleep: () => setTimeout(20),
  }).then(code => ({ code, ...output }));
  return { output, result, interrupt: () => interruption.abort() };
}

/** Runs the program in this process, and returns its exit code and output. */
export function runCli(argv: string[], options?: CliOptions) {
  return startCli(argv, options).result;
}

import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

const TICKS_PER_SECOND = 100;

/** Returns '' if the process has ended. */
function readProc(pid: number, file: string): string {
  try {
    return fs.readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

function childrenOf(pid: number): number[] {
  return (readProc(pid, `task/${pid}/children`).match(/\d+/g) ?? []).map(
    Number,
  );
}

/** CPU time of a process and of its descendants, running or ended. */
export function cpuSeconds(pid: number): number {
  const fields = readProc(pid, 'stat')
    .replace(/^.*\) /, '')
    .split(' ');
  const ticks = fields.slice(11, 15).map(Number);
  return [
    ...ticks.map(count => count / TICKS_PER_SECOND),
    ...childrenOf(pid).map(cpuSeconds),
  ].reduce((sum, seconds) => sum + seconds, 0);
}

/** Current and peak resident memory of a backend and its children, such as the launcher of programs. */
export function memoryMb(pid: number) {
  // Until it has started its program, a child reports the memory of its parent.
  const children = childrenOf(pid).filter(
    it => readProc(it, 'cmdline') !== readProc(pid, 'cmdline'),
  );
  const statuses = [pid, ...children].map(it => readProc(it, 'status'));
  const read = (key: string) =>
    statuses
      .map(status => new RegExp(`${key}:\\s+(\\d+)`).exec(status)?.[1] ?? 0)
      .reduce<number>((sum, kb) => sum + Number(kb) / 1024, 0);
  return { current: read('VmRSS'), peak: read('VmHWM') };
}

/** Counts git processes with a wrapper, however the backend starts them. */
export class GitCounter {
  /** The value of `PATH` that puts the wrapper first. */
  readonly path: string;
  readonly #log: string;

  constructor(directory: string) {
    const bin = path.join(directory, 'bin');
    const git = execFileSync('sh', ['-c', 'command -v git']).toString().trim();
    this.#log = path.join(directory, 'git.log');
    this.path = `${bin}${path.delimiter}${process.env.PATH}`;
    fs.mkdirSync(bin);
    fs.writeFileSync(this.#log, '');
    fs.writeFileSync(
      path.join(bin, 'git'),
      `#!/bin/sh\necho "$1" >> '${this.#log}'\nexec '${git}' "$@"\n`,
      { mode: 0o755 },
    );
  }

  get count(): number {
    return fs.readFileSync(this.#log, 'utf8').split('\n').length - 1;
  }
}

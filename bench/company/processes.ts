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

/** CPU time of a process and of its descendants, running or ended. */
export function cpuSeconds(pid: number): number {
  const fields = readProc(pid, 'stat')
    .replace(/^.*\) /, '')
    .split(' ');
  const ticks = fields.slice(11, 15).map(Number);
  const children = readProc(pid, `task/${pid}/children`).match(/\d+/g) ?? [];
  return [
    ...ticks.map(count => count / TICKS_PER_SECOND),
    ...children.map(child => cpuSeconds(Number(child))),
  ].reduce((sum, seconds) => sum + seconds, 0);
}

/** Current and peak resident memory. */
export function memoryMb(pid: number) {
  const status = readProc(pid, 'status');
  const read = (key: string) =>
    Number(new RegExp(`${key}:\\s+(\\d+)`).exec(status)?.[1]) / 1024;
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
      `#!/bin/sh\nprintf . >> '${this.#log}'\nexec '${git}' "$@"\n`,
      { mode: 0o755 },
    );
  }

  get count(): number {
    return fs.statSync(this.#log).size;
  }
}

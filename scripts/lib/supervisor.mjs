import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fromRoot } from './root.mjs';

const GRACE_MS = 10_000;

/**
 * Runs processes in parallel. Stops all of them on Ctrl-C or when one exits.
 */
export class Supervisor {
  #children = [];
  #stopping;
  #ended;
  #end;

  constructor(processes, environment) {
    this.processes = processes;
    this.environment = environment;
    this.width = Math.max(...processes.map(({ name }) => name.length));
    this.#ended = new Promise(resolve => (this.#end = resolve));
  }

  start() {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
      process.on(signal, () => this.stop(0));
    }
    this.#children = this.processes.map(spec => this.#spawn(spec));
  }

  /** Resolves to the exit code once all processes have exited. */
  ended() {
    return this.#ended;
  }

  /**
   * Resolves to true once all processes are ready, or to false if they are
   * stopped first.
   */
  async ready() {
    for (const { ready } of this.processes) {
      while (ready && !(await ready())) {
        if (this.#stopping) {
          return false;
        }
        await sleep(150);
      }
    }
    return !this.#stopping;
  }

  /** Stops gracefully. A second call kills the processes immediately. */
  async stop(code) {
    if (this.#stopping) {
      this.#signal('SIGKILL');
      return;
    }
    this.#stopping = true;
    this.#signal('SIGTERM');
    const force = setTimeout(() => this.#signal('SIGKILL'), GRACE_MS);
    await Promise.all(this.#children.map(({ exited }) => exited));
    clearTimeout(force);
    this.#end(code);
  }

  #signal(signal) {
    this.#children.forEach(({ child }) => child.kill(signal));
  }

  #spawn({ name, args, cwd = fromRoot(), env }) {
    const child = spawn(
      process.execPath,
      ['--require', fromRoot('scripts/lib/endWithParent.cjs'), ...args],
      {
        cwd,
        env: { ...process.env, ...this.environment, ...env },
        // Nothing is written to stdin; the pipe closes when this process exits.
        stdio: ['pipe', 'pipe', 'pipe'],
      },
    );
    for (const stream of [child.stdout, child.stderr]) {
      createInterface({ input: stream }).on('line', line =>
        this.#print(name, line),
      );
    }
    const exited = new Promise(resolve => {
      child.on('error', error => {
        this.#print(name, error.message);
        resolve();
      });
      child.on('exit', (code, signal) => {
        resolve();
        if (!this.#stopping) {
          this.#print(
            name,
            `exited unexpectedly (${signal ?? `code ${code}`})`,
          );
          this.stop(1);
        }
      });
    });
    return { child, exited };
  }

  #print(name, line) {
    const text = process.stdout.isTTY ? line : stripColours(line);
    console.log(`${name.padEnd(this.width)} | ${text}`);
  }
}

function stripColours(line) {
  // eslint-disable-next-line no-control-regex
  return line.replace(/\u001b\[[0-9;]*m/g, '');
}

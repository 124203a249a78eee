import { ChildProcess, spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import type { FromReplica, ToReplica } from '../replica/main';
import type { FaultPlan } from '../replica/FaultPoints';
import { until } from './until';

const root = path.resolve(__dirname, '../../..');
const TIMEOUT_MS = 90_000;

const running = new Set<ChildProcess>();
// A paused process does not notice that the suite has exited.
process.on('exit', () => running.forEach(child => child.kill('SIGKILL')));

export interface ReplicaOptions {
  name: string;
  port: number;
  /** Path of its generated configuration file. */
  config: string;
  workDir: string;
  logFile: string;
  effectsHost: string;
  /** Share of the cache budget that the process may use. Defaults to all. */
  cacheShare?: number;
  /** Whether to load the GitHub module. */
  hasGithub?: boolean;
}

/** One backend process, which can be killed and restarted. */
export class Replica {
  #child?: ChildProcess;
  #isReady = false;
  #armed?: FaultPlan;
  #isArmed = false;
  /** Clock skew in milliseconds. Takes effect at the next start. */
  clockOffsetMs = 0;
  /** Folder of an earlier release to run. Takes effect at the next start. */
  release?: string;
  /** Path of the backend plugin that the process has loaded. */
  plugin = '';
  /** Size of the heap after the latest full garbage collection. */
  liveHeapBytes = 0;

  constructor(readonly options: ReplicaOptions) {}

  get name(): string {
    return this.options.name;
  }

  get url(): string {
    return `http://127.0.0.1:${this.options.port}`;
  }

  get isAlive(): boolean {
    const child = this.#child;
    return child?.exitCode === null && child.signalCode === null;
  }

  get isReady(): boolean {
    return this.isAlive && this.#isReady;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  start() {
    const { name, config, logFile, effectsHost } = this.options;
    const log = fs.openSync(logFile, 'a');
    const child = spawn(
      process.execPath,
      [
        '--require',
        '@promotions/testkit/register',
        path.join(__dirname, '../replica/main.ts'),
        '--config',
        config,
      ],
      {
        cwd: root,
        env: {
          ...process.env,
          NODE_ENV: 'production',
          LOG_LEVEL: 'info',
          FAULTS_REPLICA: name,
          FAULTS_RELEASE: this.release,
          FAULTS_EFFECTS_HOST: effectsHost,
          FAULTS_CACHE_SHARE: this.options.cacheShare?.toString(),
          ...(this.options.hasGithub && { FAULTS_GITHUB: 'true' }),
          FAULTS_CLOCK_OFFSET: String(this.clockOffsetMs),
          // A replacement for a killed process is traced too.
          ...(this.#armed && { FAULTS_ARMED: JSON.stringify(this.#armed) }),
        },
        stdio: ['ignore', log, log, 'ipc'],
      },
    );
    fs.closeSync(log);
    running.add(child);
    child.once('exit', () => running.delete(child));
    this.#child = child;
    this.#isReady = false;
    child.on('message', (message: FromReplica) => {
      if (message.kind === 'ready') {
        this.#isReady = true;
        this.plugin = message.plugin;
      } else if (message.kind === 'heap') {
        this.liveHeapBytes = message.bytes;
      } else {
        this.#isArmed = true;
      }
    });
    // Ignore messages that are sent to a process that just exited.
    child.on('error', () => {});
  }

  async ready(): Promise<void> {
    await until(
      `replica ${this.name} to start; see ${this.options.logFile}`,
      () => this.#isReady || !this.isAlive,
      TIMEOUT_MS,
    );
    if (!this.isAlive) {
      const log = fs.readFileSync(this.options.logFile, 'utf8').split('\n');
      throw new Error(
        `Replica ${this.name} exited during startup. End of its log:\n${log
          .slice(-30)
          .join('\n')}`,
      );
    }
  }

  /** Sets the fault to inject, and waits for the replica to acknowledge it. */
  async arm(armed: FaultPlan | undefined): Promise<void> {
    this.#armed = armed;
    if (!this.isReady) {
      return;
    }
    this.#isArmed = false;
    this.send({ kind: 'arm', armed });
    await until(
      `replica ${this.name} to be armed`,
      () => this.#isArmed || !this.isAlive,
    );
  }

  send(message: ToReplica) {
    if (this.#child?.connected) {
      this.#child.send(message, () => {});
    }
  }

  signal(signal: NodeJS.Signals) {
    this.#child?.kill(signal);
  }

  /** Kills the process, even if it is paused. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = this.#child;
    if (!child || !this.isAlive) {
      return;
    }
    child.kill(signal);
    await until(
      `replica ${this.name} to exit on ${signal}`,
      () => !this.isAlive,
      TIMEOUT_MS,
    );
  }
}

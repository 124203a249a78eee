import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

/**
 * The fault to inject at a point:
 * - `kill`: the process kills itself with SIGKILL
 * - `pause`: it stops itself with SIGSTOP until it gets SIGCONT
 * - `cut`: its database connection is closed
 * - `hold`: it blocks while the database is restarted
 * - `wipe`: it blocks while the working directories are deleted
 */
export type PointFault = 'kill' | 'pause' | 'cut' | 'hold' | 'wipe';

/**
 * Timing relative to an operation: an SQL statement, HTTP request or git
 * command.
 */
export type Moment = 'before' | 'during' | 'after';

/**
 * A reproducible point in a process's work at which a fault can be injected.
 */
export interface Point {
  /** Identifies the operation. */
  label: string;
  /** 1 for the first occurrence in a run. */
  occurrence: number;
  moment: Moment;
}

/** The fault plan that both replicas receive before a run. */
export interface FaultPlan {
  /** Directory of this run, shared by the replicas. */
  directory: string;
  /** Undefined in a run that only discovers the points. */
  fault?: PointFault;
  point?: Point;
}

/** A write of one step's state. */
export interface StepWrite {
  /** ID of the promotion or task. */
  work: string;
  step: string;
  state: string;
}

/** One line of a process's trace. */
export interface TraceLine extends Point {
  /** Milliseconds on the machine-wide monotonic clock. */
  at: number;
  replica: string;
  pid: number;
  /** The steps that were written. */
  steps?: StepWrite[];
  /** When the statement that wrote them was sent, on the same clock as `at`. */
  sentAt?: number;
  /** The fault that was injected here. */
  fault?: PointFault;
}

/** The monotonic clock, which simulated clock skew does not affect. */
export function monotonic(): number {
  return Number(process.hrtime.bigint() / 1_000n) / 1_000;
}

const HELD_POLL_MS = 5;

/**
 * Traces the fault points of this process. The armed fault fires in whichever
 * replica reaches its point first.
 */
export class FaultPoints {
  #armed?: FaultPlan;
  #trace?: number;

  constructor(private readonly replica: string) {}

  get isRecording(): boolean {
    return this.#armed !== undefined;
  }

  arm(armed: FaultPlan | undefined) {
    if (this.#trace !== undefined) {
      fs.closeSync(this.#trace);
      this.#trace = undefined;
    }
    this.#armed = armed;
    if (armed) {
      const file = path.join(armed.directory, `${this.replica}.trace`);
      this.#trace = fs.openSync(file, 'a');
    }
  }

  /**
   * Counts an occurrence of the label, and returns the total across all
   * replicas.
   */
  count(label: string): number {
    if (!this.#armed) {
      return 0;
    }
    const name = createHash('sha1').update(label).digest('hex');
    const file = path.join(this.#armed.directory, `count-${name}`);
    // Appends are atomic, so the file size is the count.
    fs.appendFileSync(file, '.');
    return fs.statSync(file).size;
  }

  /**
   * Records that the process reached a point, and injects the fault if it is
   * armed for it.
   *
   * @param cut - closes the connection that the operation uses
   * @returns whether the connection was cut
   */
  reach(
    point: Point,
    write?: Pick<TraceLine, 'steps' | 'sentAt'>,
    cut?: () => void,
  ): boolean {
    const armed = this.#armed;
    if (!armed) {
      return false;
    }
    const fault = this.#isHere(armed, point) ? armed.fault : undefined;
    this.#write({
      ...point,
      fault,
      ...write,
    });
    if (fault === 'kill') {
      process.kill(process.pid, 'SIGKILL');
    } else if (fault === 'pause') {
      process.kill(process.pid, 'SIGSTOP');
      this.#write({ ...point, label: 'went on', moment: 'after' });
    } else if (fault === 'hold' || fault === 'wipe') {
      waitForFile(path.join(armed.directory, 'go'));
    } else if (fault === 'cut') {
      cut?.();
    }
    return fault === 'cut';
  }

  #isHere({ point, directory }: FaultPlan, here: Point): boolean {
    if (
      point?.label !== here.label ||
      point.occurrence !== here.occurrence ||
      point.moment !== here.moment
    ) {
      return false;
    }
    try {
      fs.closeSync(fs.openSync(path.join(directory, 'fired'), 'wx'));
      return true;
    } catch {
      // Another process reached the point first.
      return false;
    }
  }

  #write(line: Omit<TraceLine, 'at' | 'replica' | 'pid'>) {
    const entry: TraceLine = {
      at: monotonic(),
      replica: this.replica,
      pid: process.pid,
      ...line,
    };
    if (this.#trace !== undefined) {
      fs.writeSync(this.#trace, `${JSON.stringify(entry)}\n`);
    }
  }
}

/** Blocks the whole process until the file exists. */
function waitForFile(file: string) {
  const cell = new Int32Array(new SharedArrayBuffer(4));
  while (!fs.existsSync(file)) {
    Atomics.wait(cell, 0, 0, HELD_POLL_MS);
  }
}

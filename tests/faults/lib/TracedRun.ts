import fs from 'node:fs/promises';
import path from 'node:path';
import type { TraceLine } from '../replica/FaultPoints';
import { until } from './until';

/** The trace of one run, from one call of `arm` to the next. */
export class TracedRun {
  constructor(
    /** Names of the replicas. */
    private readonly replicas: string[],
    private readonly directory: string,
  ) {}

  /** The operations of both replicas, in chronological order. */
  async trace(): Promise<TraceLine[]> {
    const texts = await Promise.all(
      this.replicas.map(name =>
        fs
          .readFile(path.join(this.directory, `${name}.trace`), 'utf8')
          .catch(() => ''),
      ),
    );
    return texts
      .flatMap(text => text.split('\n').filter(Boolean))
      .map(line => JSON.parse(line) as TraceLine)
      .sort((item, other) => item.at - other.at);
  }

  /** Writes the trace to a human-readable file. */
  async writeTo(file: string): Promise<void> {
    const trace = await this.trace();
    const start = trace[0]?.at ?? 0;
    const lines = trace.map(
      ({ at, replica, moment, label, occurrence, steps = [], fault }) =>
        `${(at - start)
          .toFixed(0)
          .padStart(7)} ${replica} ${moment} ${label} #${occurrence}${steps
          .map(({ work, step, state }) => ` [${work} ${step} ${state}]`)
          .join('')}${fault ? ` <== ${fault}` : ''}`,
    );
    await fs.writeFile(file, `${lines.join('\n')}\n`);
  }

  /** Waits for the fault to fire, and returns its trace line. */
  async fired(timeoutMs: number): Promise<TraceLine> {
    await until(
      'the point to be reached',
      () => exists(path.join(this.directory, 'fired')),
      timeoutMs,
    );
    return until('the trace of the fault', async () =>
      (await this.trace()).find(({ fault }) => fault),
    );
  }

  hasFired(): Promise<boolean> {
    return exists(path.join(this.directory, 'fired'));
  }

  /**
   * Prevents the fault atomically, as a replica may be about to reach its point.
   *
   * @returns false if the fault has already fired
   */
  cancel(): Promise<boolean> {
    return fs
      .writeFile(path.join(this.directory, 'fired'), '', { flag: 'wx' })
      .then(
        () => true,
        error => (error.code === 'EEXIST' ? false : Promise.reject(error)),
      );
  }

  /** Resumes the replica that is blocked at its fault point. */
  async release(): Promise<void> {
    await fs.writeFile(path.join(this.directory, 'go'), '');
  }
}

function exists(file: string): Promise<boolean> {
  return fs.access(file).then(
    () => true,
    () => false,
  );
}

/*
 * Measures promotions per second, each with three no-op steps, on SQLite and
 * PostgreSQL. The peer is Backstage's scaffolder running tasks of the same size.
 *
 *   yarn bench promotions [promotions] [rounds]
 */
import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { line } from './lib/measure';
import { run } from './lib/run';

const [count = 200, rounds = 3] = process.argv.slice(2).map(Number);
if (!(count >= 1 && rounds >= 1)) {
  throw new Error('Usage: yarn bench promotions [promotions] [rounds]');
}

/** Runs a script that prints a rate as its last line. */
async function rate(script: string, database: string): Promise<number> {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [
      '--require',
      '@backstage/cli/config/nodeTransform.cjs',
      path.join(__dirname, 'promotions', script),
      database,
      String(count),
    ],
    {
      cwd: path.resolve(__dirname, '..'),
      env: { ...process.env, LOG_LEVEL: 'error' },
    },
  );
  return Number(stdout.trim().split('\n').pop());
}

function median(values: number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];
}

async function main() {
  line('per second', 'promotions', 'scaffolder', 'ratio');
  for (const database of ['sqlite', 'postgres']) {
    const tasks: number[] = [];
    const promotions: number[] = [];
    for (let round = 0; round < rounds; round++) {
      tasks.push(await rate('scaffolder.ts', database));
      promotions.push(await rate('rate.ts', database));
    }
    line(
      database,
      median(promotions).toFixed(0),
      median(tasks).toFixed(0),
      median(promotions.map((value, round) => value / tasks[round])).toFixed(1),
    );
  }
}

run(main);

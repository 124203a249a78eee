/*
 * Measures how long the bundled command line takes to start. The limit is a
 * Node.js process that does nothing.
 *
 *   yarn bench cli
 */
import { execFileSync, spawnSync } from 'node:child_process';
import path from 'node:path';
import { line, ms, ratio } from './lib/measure';

const RUNS = 9;
const FOLDER = path.resolve(__dirname, '../packages/cli');
const PROGRAM = path.join(FOLDER, 'dist/promotions.mjs');

const DOCUMENT = path.resolve(
  __dirname,
  '../demo/components/podinfo/source/promotions.yaml',
);

const CASES: Array<[name: string, args: string[], exitCode: number]> = [
  ['node -e 0', ['-e', '0'], 0],
  ['promotions --help', [PROGRAM, '--help'], 0],
  // Without a server, it loads all of its code and then reports a usage error.
  ['promotions promote', [PROGRAM, 'promote', 'shop', 'dev', '1.0.0'], 2],
  ['promotions validate', [PROGRAM, 'validate', DOCUMENT], 0],
];

function time([name, args, exitCode]: (typeof CASES)[number]): number {
  const start = performance.now();
  const { status, stderr } = spawnSync(process.execPath, args, { env: {} });
  if (status !== exitCode) {
    throw new Error(`${name} exited with code ${status}: ${stderr}`);
  }
  return performance.now() - start;
}

execFileSync(process.execPath, [path.join(FOLDER, 'build.mjs')]);
// Alternates between the cases, so that other load affects them equally.
const rounds = Array.from({ length: RUNS }, () => CASES.map(time));
const medians = CASES.map(
  (_, index) =>
    rounds.map(round => round[index]).sort((a, b) => a - b)[
      Math.floor(RUNS / 2)
    ],
);
line('', 'median', 'ratio');
CASES.forEach(([name], index) =>
  line(name, ms(medians[index]), ratio(medians[index], medians[0])),
);

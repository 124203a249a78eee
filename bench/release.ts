/*
 * Compares git promotions with those of an earlier commit: one alone, and 40 to
 * one branch at once. Each version runs in its own process, and they alternate.
 *
 *   yarn bench release [commit] [promotions]
 */
import { extractRelease } from '@promotions/tests/faults';
import { ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Round } from './git/fleetProcess';
import { median } from './git/median';
import { line, ratio } from './lib/measure';
import { run } from './lib/run';

/** The default is the last build of 0.1.0. */
const commit = process.argv[2] ?? '802c373';
const PIPELINES = Number(process.argv[3] ?? 40);

function replyOf(child: ChildProcess): Promise<Round> {
  return Promise.race([
    once(child, 'message').then(([reply]) => reply),
    once(child, 'disconnect').then(() => {
      throw new Error('The backend exited.');
    }),
  ]);
}

/** @param release - folder of an earlier release. Defaults to the current code */
async function start(release = ''): Promise<ChildProcess> {
  const loader = join(__dirname, '../tests/faults/replica/release.ts');
  const child = fork(join(__dirname, 'git/fleetProcess.ts'), [`${PIPELINES}`], {
    execArgv: [
      '--require',
      '@promotions/testkit/register',
      '--require',
      loader,
    ],
    env: { ...process.env, FAULTS_RELEASE: release },
  });
  await replyOf(child.setMaxListeners(0));
  return child;
}

/** @returns the rounds of each backend */
async function alternate(
  backends: ChildProcess[],
  promotions: number,
  times: number,
): Promise<Round[][]> {
  const results = backends.map((): Round[] => []);
  for (let round = 0; round < times; round++) {
    for (const [index, backend] of backends.entries()) {
      backend.send(promotions);
      results[index].push(await replyOf(backend));
    }
  }
  return results;
}

function print(name: string, results: Round[][]) {
  for (const [key, label] of [
    ['ms', name],
    ['cpuMs', '  CPU time, without git'],
  ] as const) {
    const [now, then] = results.map(all => median(all.map(it => it[key])));
    line(
      label,
      `${now.toFixed(0)} ms`,
      `${then.toFixed(0)} ms`,
      ratio(now, then),
    );
  }
}

async function main() {
  const backends = await Promise.all([start(), start(extractRelease(commit))]);
  // Shown separately: a stage's first promotion also records the version it replaces.
  const first = await alternate(backends, PIPELINES, 1);
  line('', 'current', commit, 'ratio');
  print(`${PIPELINES} at once, first of their stages`, first);
  print(`${PIPELINES} at once`, await alternate(backends, PIPELINES, 3));
  print('one promotion', await alternate(backends, 1, 7));
  for (const backend of backends) {
    backend.disconnect();
    await once(backend, 'exit');
  }
}

run(main);

/*
 * Injects faults into two backend replicas at every point of their work, and
 * checks the invariants.
 *
 * Usage: `npm test -- all-faults -- [options]`. Runs all faults at all points by
 * default.
 *
 * - `--short`: only the milestones, in a few minutes
 * - `--only <words>`: cases whose name contains the words (repeatable)
 * - `--from <n>`: start at the n-th case
 * - `--resume`: omit the cases that passed in the previous run
 * - `--list`: print the names of all cases
 * - `--lanes <n>`: number of replica pairs that run in parallel
 */
import fs from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { Case } from './lib/Case';
import { TestCluster } from './lib/TestCluster';
import { Report } from './lib/Report';
import { faultsAt, listPoints } from './scenarios/atPoints';
import { branchLeaseCases } from './scenarios/branchLease';
import { clockCases } from './scenarios/clocks';
import { databaseCases } from './scenarios/database';
import { eventCases } from './scenarios/events';
import { jobCases } from './scenarios/jobs';
import { shutdownCases } from './scenarios/shutdown';

const results = path.resolve(__dirname, '../../.test-results/faults');
/** One line per case and run, with the name and the result. The last line of a case counts. */
const historyFile = path.join(results, 'history.tsv');

/**
 * Short for fast takeovers, but longer than a heartbeat's delay on a busy
 * machine.
 */
const LEASE_MS = 5_000;
/** The concurrent-load cases that `--short` includes. */
const SHORT =
  /^PostgreSQL killed|^connection of one.*silent|by 10 min|^SIGTERM 300|branch, during/;

const PIPELINES = { short: 4, whole: 8 };
/**
 * A case waits for about half of its time, so two clusters keep one core busy.
 */
const LANES = Math.min(8, 2 * availableParallelism());

const { values: options } = parseArgs({
  options: {
    short: { type: 'boolean', default: false },
    list: { type: 'boolean', default: false },
    resume: { type: 'boolean', default: false },
    only: { type: 'string', multiple: true },
    from: { type: 'string', default: '1' },
    lanes: { type: 'string', default: String(LANES) },
  },
});

const clusters: TestCluster[] = [];

async function main(): Promise<boolean> {
  if (!options.resume && !options.list && !options.only) {
    await fs.rm(results, { recursive: true, force: true });
  }
  await fs.mkdir(results, { recursive: true });
  const previous = await readHistory();
  const report = new Report();
  try {
    clusters.push(
      ...(await Promise.all(
        Array.from({ length: Number(options.lanes) }, (_, n) =>
          startCluster(n),
        ),
      )),
    );
    const points = await listPoints(clusters[0]);
    console.log(`${points.length} fault points in a promotion`);
    const cases = casesOf(points)
      .slice(Number(options.from) - 1)
      .filter(({ name }) => !(options.resume && previous[name] === 'passed'))
      .filter(
        ({ name }) => options.only?.some(words => name.includes(words)) ?? true,
      );
    if (options.list) {
      cases.forEach(({ name }) => console.log(name));
      console.log(`${cases.length} passed, 0 failed`);
      return true;
    }
    await Promise.all(clusters.map((_, n) => work(n, cases, report)));
  } finally {
    await Promise.all(clusters.map(cluster => cluster.stop()));
  }
  return report.print();
}

async function readHistory(): Promise<Record<string, string>> {
  const text = await fs.readFile(historyFile, { encoding: 'utf8', flag: 'a+' });
  return Object.fromEntries(text.split('\n').map(line => line.split('\t')));
}

function startCluster(n: number): Promise<TestCluster> {
  return TestCluster.start({
    name: `lane-${n}`,
    pipelines: options.short ? PIPELINES.short : PIPELINES.whole,
    leaseMs: LEASE_MS,
    results,
  });
}

function casesOf(points: Awaited<ReturnType<typeof listPoints>>): Case[] {
  const full = !options.short;
  return [
    ...eventCases,
    ...databaseCases.filter(({ name }) => full || SHORT.test(name)),
    ...branchLeaseCases.filter(({ name }) => full || SHORT.test(name)),
    ...faultsAt(points, full),
    // These need other settings. Grouping them saves restarts.
    ...jobCases,
    ...shutdownCases.filter(({ name }) => full || SHORT.test(name)),
    // Last, because they leave records with future timestamps.
    ...clockCases.filter(({ name }) => full || SHORT.test(name)),
  ];
}

/** Runs cases from the shared queue on one cluster. */
async function work(n: number, cases: Case[], report: Report): Promise<void> {
  for (let next = cases.shift(); next; next = cases.shift()) {
    const { name, run } = next;
    const cluster = clusters[n];
    const result = await report.case(name, () => run(cluster, report));
    await fs.appendFile(historyFile, `${name}\t${result}\n`);
    if (result === 'failed') {
      console.log(
        `    Rerun: npm test -- all-faults -- --only ${JSON.stringify(name)}`,
      );
      console.log(`    Trace: ${await cluster.saveTrace(name)}`);
      // Replace the cluster, because a failed case's leftovers would fail later
      // cases.
      await cluster.stop();
      clusters[n] = await startCluster(n);
    }
  }
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  // Exit handlers clean up what was started.
  process.on(signal, () => process.exit(1));
}

main().then(
  passed => process.exit(passed ? 0 : 1),
  error => {
    console.error(error);
    console.log('0 passed, 1 failed');
    process.exit(1);
  },
);

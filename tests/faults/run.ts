/*
 * Injects faults into two backend replicas, and checks the invariants. Run it with
 * `npm test -- all-faults -- [options]`. README.md describes the options.
 */
import fs from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { importScript } from '../e2e/Demo';
import { Case } from './lib/Case';
import { TestCluster } from './lib/TestCluster';
import { Report } from './lib/Report';
import { listPoints } from './scenarios/atPoints';
import { Scope, selectCases } from './scenarios/selectCases';

const results = path.resolve(__dirname, '../../.test-results/faults');

/**
 * Short for fast takeovers, but longer than a heartbeat's delay on a busy
 * machine.
 */
const LEASE_MS = 5_000;

const PIPELINES = { short: 4, whole: 8 };
/**
 * A case waits for about half of its time, so two clusters keep one core busy.
 */
const LANES = Math.min(8, 2 * availableParallelism());

const { values: options } = parseArgs({
  options: {
    short: { type: 'boolean', default: false },
    exhaustive: { type: 'boolean', default: false },
    list: { type: 'boolean', default: false },
    resume: { type: 'boolean', default: false },
    only: { type: 'string', multiple: true },
    lanes: { type: 'string', default: String(LANES) },
  },
});

const clusters: TestCluster[] = [];

async function main(): Promise<boolean> {
  if (!options.resume && !options.list && !options.only) {
    await fs.rm(results, { recursive: true, force: true });
  }
  await fs.mkdir(results, { recursive: true });
  const { hashSources } = await importScript('scripts/lib/stamps.mjs');
  const code: string = hashSources();
  // Results count only for the code that produced them.
  const historyFile = path.join(results, `history-${code}.tsv`);
  const previous = await readHistory(historyFile);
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
    const selected = selectCases(points, chooseScope(code)).filter(
      ({ name }) => options.only?.some(words => name.includes(words)) ?? true,
    );
    const cases = selected.filter(
      ({ name }) => !(options.resume && previous[name] === 'passed'),
    );
    report.passedEarlier(selected.length - cases.length);
    if (options.list) {
      cases.forEach(({ name }) => console.log(name));
      console.log(`${cases.length} passed, 0 failed`);
      return true;
    }
    await Promise.all(
      clusters.map((_, n) => work(n, cases, report, historyFile)),
    );
  } finally {
    await Promise.all(clusters.map(cluster => cluster.stop()));
  }
  return report.print();
}

/** The file has one line per case and run, with the name and the result. The last line of a case counts. */
async function readHistory(file: string): Promise<Record<string, string>> {
  const text = await fs.readFile(file, { encoding: 'utf8', flag: 'a+' });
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

function chooseScope(defaultSeed: string): Scope {
  if (options.short) {
    return { kind: 'short' };
  }
  // A case that is named may be outside the sample.
  if (options.exhaustive || options.only) {
    return { kind: 'exhaustive' };
  }
  const seed = process.env.PROMOTIONS_TEST_SEED ?? defaultSeed;
  console.log(`Choosing crash points with PROMOTIONS_TEST_SEED=${seed}`);
  return { kind: 'sampled', seed };
}

/** Runs cases from the shared queue on one cluster. */
async function work(
  n: number,
  cases: Case[],
  report: Report,
  historyFile: string,
): Promise<void> {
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

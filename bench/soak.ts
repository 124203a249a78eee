/*
 * Runs two replicas on PostgreSQL for hours, with steady promotions to a real
 * git repository, edits by hand, and one replica killed every few minutes.
 * Targets report commits, and the caches have a hundredth of their budget.
 * Fails if anything is lost or written twice. Prints the growth of each
 * resource from the second to the last quarter of the run. Needs Linux.
 *
 *   yarn bench soak [--minutes 120] [--pipelines 200] [--every 3] [--kill-every 180]
 */
import {
  checkIdle,
  Replica,
  Report,
  sleep,
  TestCluster,
} from '@promotions/tests/faults';
import fs from 'node:fs/promises';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { line } from './lib/measure';
import { printGrowth, Sample, sampleResources } from './soak/resources';
import { Workload } from './soak/Workload';

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '120' },
    pipelines: { type: 'string', default: '200' },
    every: { type: 'string', default: '3' },
    'kill-every': { type: 'string', default: '180' },
  },
});
const [minutes, pipelines, releaseSeconds, killSeconds] = (
  ['minutes', 'pipelines', 'every', 'kill-every'] as const
).map(name => {
  const value = Number(values[name]);
  if (!(value > 0)) {
    throw new Error(`--${name} must be a positive number.`);
  }
  return value;
});

const RELEASES_PER_EDIT = 10;
const REPORTS_PER_RELEASE = 5;
/** Caches then fill within minutes, so that any later growth is a leak. */
const CACHE_SHARE = 0.01;
const SAMPLES = 240;
const results = path.resolve(__dirname, '../.test-results/soak');

async function main(): Promise<boolean> {
  await fs.rm(results, { recursive: true, force: true });
  await fs.mkdir(results, { recursive: true });
  const cluster = await TestCluster.start({
    name: 'soak',
    pipelines,
    leaseMs: 20_000,
    results,
    cacheShare: CACHE_SHARE,
  });
  try {
    return await soak(cluster);
  } finally {
    await cluster.stop();
  }
}

async function soak(cluster: TestCluster): Promise<boolean> {
  // A restart would hide a leak, so one replica runs the whole time.
  const [survivor, victim] = cluster.replicas;
  const report = new Report();
  const workload = new Workload(cluster, report);
  const samples: Sample[] = [];
  const end = performance.now() + minutes * 60_000;
  const every = async (seconds: number, action: () => unknown) => {
    while (performance.now() + seconds * 1000 < end) {
      await sleep(seconds * 1000);
      await action();
    }
  };
  let kills = 0;
  await Promise.all([
    every(releaseSeconds, () => workload.startRelease()),
    every(releaseSeconds * RELEASES_PER_EDIT, () => workload.startEdit()),
    every(releaseSeconds / REPORTS_PER_RELEASE, () => workload.startReport()),
    every(killSeconds, async () => {
      kills += 1;
      await killAndRestart(victim);
    }),
    every((minutes * 60) / SAMPLES, async () => {
      const sample = await sampleResources(survivor, cluster.replicas);
      samples.push(sample);
      await fs.appendFile(
        path.join(results, 'samples.jsonl'),
        `${JSON.stringify(sample)}\n`,
      );
    }),
  ]);
  const problems = [
    ...(await workload.finish()),
    ...(await checkIdle(cluster, report)),
  ];

  line('versions released through two stages', String(workload.releases));
  line('edits by hand', String(workload.edits));
  line('replicas killed', String(kills));
  line('requests repeated with the same key', String(workload.repeated()));
  printGrowth(samples);
  line('problems', String(problems.length));
  problems.forEach(problem => console.log(`  ${problem}`));
  return problems.length === 0;
}

async function killAndRestart(replica: Replica) {
  await replica.kill();
  replica.start();
  await replica.ready();
}

main().then(
  passed => process.exit(passed ? 0 : 1),
  error => {
    console.error(error);
    process.exit(1);
  },
);

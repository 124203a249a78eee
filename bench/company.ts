/*
 * Runs a company: components with the GitOps recipe's three stages on one
 * branch, in a backend with the real catalog and default Node.js flags.
 * PostgreSQL, the git server and docker-registry are real, and have their own
 * processes. Argo CD is simulated. Needs Linux.
 *
 *   yarn bench company [--components 300] [--phases idle,commit,steady,burst]
 *
 *   --idle 120 --steady 400 --burst 300   seconds of each phase
 *   --every 20          seconds between images; the burst has ten times as many
 *   --catalog 60        seconds for the catalog without Promotions
 *   --timeout 600       seconds to wait for the backend to catch up
 *   --snapshots <dir>   where seeded companies are stored and reused
 *   --profile <dir>     writes a CPU profile of the backend
 *
 * The first run seeds the company, which takes several minutes. The benchmark
 * uses only the public API, so it can be copied into an earlier checkout. To
 * compare two versions, seed with the older one, and share the snapshots.
 */
import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { Company } from './company/Company';
import { Load } from './company/Load';
import { catalogAlone, singleComponent } from './company/peers';
import { Phases } from './company/Phases';
import { heading, row } from './company/report';
import { seed } from './company/seed';
import { run } from './lib/run';

const PHASES = ['idle', 'commit', 'steady', 'burst'];

const { values } = parseArgs({
  options: {
    components: { type: 'string', default: '300' },
    phases: { type: 'string', default: PHASES.join() },
    idle: { type: 'string', default: '120' },
    steady: { type: 'string', default: '400' },
    burst: { type: 'string', default: '300' },
    every: { type: 'string', default: '20' },
    catalog: { type: 'string', default: '60' },
    timeout: { type: 'string', default: '600' },
    snapshots: {
      type: 'string',
      default: path.join(
        __dirname,
        '../node_modules/.cache/promotions/company',
      ),
    },
    profile: { type: 'string' },
  },
});

function numberOf(option: keyof typeof values, min = 0): number {
  const value = Number(values[option]);
  if (!(value > min)) {
    throw new Error(`--${option} must be a number above ${min}.`);
  }
  return value;
}

async function snapshotOf(size: number): Promise<string> {
  const snapshot = path.resolve(values.snapshots, String(size));
  if (!fs.existsSync(snapshot)) {
    heading(`Seeding ${snapshot}`);
    await seed(size, snapshot);
  }
  return snapshot;
}

run(async () => {
  const size = numberOf('components', 1);
  const every = numberOf('every');
  const timeout = numberOf('timeout');
  const seconds = {
    idle: numberOf('idle'),
    steady: numberOf('steady'),
    burst: numberOf('burst'),
    catalog: numberOf('catalog'),
  };
  const selected = values.phases.split(',');
  if (!selected.every(phase => PHASES.includes(phase))) {
    throw new Error(`--phases takes a list of ${PHASES.join(', ')}.`);
  }

  console.log(`${size} components on one branch. Argo CD is simulated.`);
  const company = await Company.start(size, await snapshotOf(size));
  const peers = { singleSeconds: NaN, catalogMs: NaN };
  if (selected.includes('steady')) {
    const single = await snapshotOf(1);
    heading('Peers');
    peers.singleSeconds = await singleComponent(single);
    row('One component: version to commit, p95', peers.singleSeconds, 's');
    const { catalogMs, catalogMb } = await catalogAlone(
      company,
      seconds.catalog,
    );
    peers.catalogMs = catalogMs;
    row('Without Promotions: catalog response, p99', catalogMs, 'ms');
    row('Without Promotions: peak memory', catalogMb, 'MB');
  }

  heading('Start: every target reports once');
  const load = await Load.start(
    company,
    company.components.slice(1),
    values.profile ? ['--cpu-prof', `--cpu-prof-dir=${values.profile}`] : [],
  );
  row('Time to catch up', await load.catchUp(timeout), 's');

  const phases = new Phases(company, load, peers, timeout);
  const measurements = {
    idle: () => phases.idle(seconds.idle),
    commit: () => phases.commit(),
    steady: () => phases.steady(every, seconds.steady),
    burst: () => phases.burst(every, seconds.burst),
  };
  const printTotals = await phases.startTotals();
  for (const [name, measure] of Object.entries(measurements)) {
    if (selected.includes(name)) {
      await measure();
    }
  }
  await printTotals();
  await load.argoCd.stop();
  await company.stop();
});

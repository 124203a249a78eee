/*
 * Runs a company: components with the GitOps recipe's three stages on one
 * branch, in a backend with the real catalog, the recommended permission policy
 * and default Node.js flags. PostgreSQL, the git server, docker-registry and the
 * Kubernetes API server are real, and have their own processes. Argo CD's
 * controller is simulated. Needs Linux.
 *
 *   yarn bench company [--components 300] [--phases idle,commit,steady,burst]
 *
 *   --notifications     Argo CD sends events, instead of being watched
 *   --idle 120 --steady 400 --burst 300   seconds of each phase
 *   --every 20          seconds between images; the burst has ten times as many
 *   --catalog 60        seconds for the catalog without Promotions
 *   --timeout 600       seconds to wait for the backend to catch up
 *   --snapshots <dir>   where seeded companies are stored and reused
 *   --node-flag=<flag>  a Node.js flag for the backend; can be repeated
 *   --profile <dir>     writes a CPU profile of the backend
 *
 * The first run seeds the company. The benchmark
 * uses only the public API, so it can be copied into an earlier checkout, with
 * the `ApiServer.ts` that it imports. To compare two versions, seed with the
 * older one, and share the snapshots.
 */
import { parseArgs } from 'node:util';
import { Company } from './company/Company';
import { Load } from './company/Load';
import { Peers, singleComponent, withoutPromotions } from './company/peers';
import { Phases } from './company/Phases';
import { installPrograms, snapshotOf } from './company/prepare';
import { heading, printAims, row } from './company/report';
import { run } from './lib/run';

const PHASES = ['idle', 'commit', 'steady', 'burst'];

const { values } = parseArgs({
  options: {
    components: { type: 'string', default: '300' },
    notifications: { type: 'boolean' },
    phases: { type: 'string', default: PHASES.join() },
    idle: { type: 'string', default: '120' },
    steady: { type: 'string', default: '400' },
    burst: { type: 'string', default: '300' },
    every: { type: 'string', default: '20' },
    catalog: { type: 'string', default: '60' },
    timeout: { type: 'string', default: '600' },
    snapshots: { type: 'string' },
    'node-flag': { type: 'string', multiple: true, default: [] },
    profile: { type: 'string' },
  },
});

const mode = values.notifications ? 'notified' : 'watched';

function numberOf(option: keyof typeof values, min = 0): number {
  const value = Number(values[option]);
  if (!(value > min)) {
    throw new Error(`--${option} must be a number above ${min}.`);
  }
  return value;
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

  await installPrograms(mode);
  console.log(
    `${size} components on one branch, ${mode}. Argo CD is simulated.`,
  );
  const snapshot = await snapshotOf(size, mode, values.snapshots);
  const singleSeconds = selected.includes('steady')
    ? await singleComponent(mode, await snapshotOf(1, mode, values.snapshots))
    : NaN;
  const company = await Company.start(size, mode, snapshot);
  heading('Peers');
  // Each image causes a commit in dev and one in staging.
  const alone = await withoutPromotions(company, seconds.catalog, every / 2);
  const peers: Peers = { ...alone, singleSeconds };
  row('One component: version to commit, p95', singleSeconds, 's');
  row('Without Promotions: catalog response, p99', peers.catalogMs, 'ms');
  row('The same, while the cluster is busy', peers.busyCatalogMs, 'ms');
  row('Without Promotions: memory', peers.memory.current, 'MB');
  row('Without Promotions: peak memory', peers.memory.peak, 'MB');

  const load = await Load.start(company, company.components.slice(1), [
    ...values['node-flag'],
    ...(values.profile
      ? ['--cpu-prof', `--cpu-prof-dir=${values.profile}`]
      : []),
  ]);
  const phases = new Phases(company, load, peers, timeout);
  await phases.start();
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
  printAims();
  await load.argoCd.stop();
  await company.stop();
});

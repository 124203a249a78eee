/*
 * Generates pipelines from annotations, for components with three stages each.
 * The catalog, the permission policy and PostgreSQL are real. Needs Linux.
 *
 *   yarn bench annotations [--source argocd] [--components 1000]
 *
 * With `--source argocd`, each stage is an Application, and Argo CD's API is simulated.
 *
 * With `--source kubernetes`, each stage is a Deployment in a real API server, which
 * needs `etcd` and `kube-apiserver` on the PATH. Promotions reads it through Backstage's
 * Kubernetes plugin, with that plugin's read-only role. No controller manager runs: the
 * benchmark writes each status itself, so a rollout ends at once and has no pods.
 *
 *   --settle 90       seconds between the complete matrix and the idle phase
 *   --idle 400        seconds of the idle phase; health is renewed every 200
 *   --profile <dir>   writes CPU profiles of the backend
 *
 * Keep --settle and --idle at 90 seconds or more in total. Otherwise the restart
 * can wait up to 30 seconds for the leases of the probes that follow the first start.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Applications } from './annotations/Applications';
import { Deployments } from './annotations/Deployments';
import { Measurements } from './annotations/Measurements';
import { Portal } from './annotations/Portal';
import { componentNames } from './company/recipe';
import { aim, heading, printAims, row } from './company/report';
import { percentile } from './lib/measure';
import { run } from './lib/run';

const SOURCES = { argocd: Applications, kubernetes: Deployments };
const RELEASES = 20;
/** The backend without Promotions has no slow cycles, so its phases are shorter. */
const PEER_SHARE = 0.1;

const { values } = parseArgs({
  options: {
    source: { type: 'string', default: 'argocd' },
    components: { type: 'string', default: '1000' },
    settle: { type: 'string', default: '90' },
    idle: { type: 'string', default: '400' },
    profile: { type: 'string' },
  },
});

function readNumber(option: keyof typeof values): number {
  const value = Number(values[option]);
  if (!(value >= 1)) {
    throw new Error(`--${option} must be at least 1.`);
  }
  return value;
}

function createSource(components: string[]) {
  if (!Object.hasOwn(SOURCES, values.source)) {
    throw new Error(`--source must be ${Object.keys(SOURCES).join(' or ')}.`);
  }
  return new SOURCES[values.source as keyof typeof SOURCES](components);
}

run(async () => {
  const components = componentNames(readNumber('components'));
  const settle = readNumber('settle');
  const idleSeconds = readNumber('idle');
  const flags = values.profile
    ? ['--cpu-prof', `--cpu-prof-dir=${values.profile}`]
    : [];
  const step = Math.ceil(components.length / RELEASES);
  const sample = (offset: number) =>
    components.filter((_, n) => (n + offset) % step === 0);
  const source = createSource(components);
  await source.start();
  const portal = await Portal.start(source);
  const measure = new Measurements(portal, source);
  console.log(`${components.length} components. ${source.description}`);

  heading('Without Promotions');
  await measure.fillCatalog();
  await sleep(settle * PEER_SHARE * 1000);
  const peer = await measure.idle(idleSeconds * PEER_SHARE);
  await portal.stopBackend();

  heading('First start');
  aim(
    'From turning it on to a complete matrix',
    await measure.start(flags),
    's',
    180,
  );

  await sleep(settle * 1000);
  heading('Idle');
  const { singleRequests, cpuPercent, heapMb } =
    await measure.idle(idleSeconds);
  aim(`Idle: requests for single ${source.objects}`, singleRequests, '', 0);
  aim(
    'Idle: CPU, above the backend without Promotions',
    cpuPercent - peer.cpuPercent,
    '%',
    5,
  );
  aim(
    'Idle: live heap, above the same',
    heapMb - peer.heapMb,
    'MB',
    source.maxHeapMb,
  );

  heading('Releases');
  const delays = await measure.release(sample(0));
  row(`From ${source.name} to the board, median`, percentile(delays, 50), 's');
  aim(`From ${source.name} to the board, p95`, percentile(delays, 95), 's', 2);

  heading('Restart');
  await portal.stopBackend();
  // Otherwise the stored matrix would be complete before the source is read.
  // These are other components, because a recent probe keeps its lease for 30 seconds.
  await Promise.all(sample(1).map(component => source.release(component)));
  aim(
    'From a restart to a complete matrix',
    await measure.start(flags),
    's',
    30,
  );

  printAims();
  await portal.stopBackend();
  await portal.postgres.remove();
  await source.stop();
});

/*
 * Generates pipelines from Argo CD annotations, for components with three
 * Applications each. The catalog, the permission policy and PostgreSQL are real.
 * Argo CD's API is simulated. Needs Linux.
 *
 *   yarn bench annotations [--components 1000]
 *
 *   --settle 90       seconds between the complete matrix and the idle phase
 *   --idle 400        seconds of the idle phase; health is renewed every 200
 *   --profile <dir>   writes CPU profiles of the backend
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Applications } from './annotations/Applications';
import { Measurements } from './annotations/Measurements';
import { Portal } from './annotations/Portal';
import { componentNames } from './company/recipe';
import { aim, heading, printAims, row } from './company/report';
import { percentile } from './lib/measure';
import { run } from './lib/run';

const RELEASES = 20;
/** The backend without Promotions has no slow cycles, so its phases are shorter. */
const PEER_SHARE = 0.1;

const { values } = parseArgs({
  options: {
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
  const applications = new Applications(components);
  const portal = await Portal.start(applications);
  const measure = new Measurements(portal, applications);
  console.log(`${components.length} components. Argo CD is simulated.`);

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
  const { requests, cpuPercent, heapMb } = await measure.idle(idleSeconds);
  const single = requests.filter(it => /applications\/|[?&]name=/.test(it));
  aim('Idle: requests for single Applications', single.length, '', 0);
  aim(
    'Idle: CPU, above the backend without Promotions',
    cpuPercent - peer.cpuPercent,
    '%',
    5,
  );
  aim('Idle: live heap, above the same', heapMb - peer.heapMb, 'MB', 250);

  heading('Releases');
  const delays = [];
  for (const component of sample(0)) {
    delays.push(await measure.release(component));
  }
  row('From Argo CD to the board, median', percentile(delays, 50), 's');
  aim('From Argo CD to the board, p95', percentile(delays, 95), 's', 2);

  heading('Restart');
  await portal.stopBackend();
  // Otherwise the stored matrix would be complete before Argo CD is read.
  // These are other components, because a recent probe keeps its lease for 30 seconds.
  sample(1).forEach(component => applications.release(component));
  aim(
    'From a restart to a complete matrix',
    await measure.start(flags),
    's',
    30,
  );

  printAims();
  await portal.stopBackend();
  await portal.postgres.remove();
});

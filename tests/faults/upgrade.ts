/*
 * npm test -- upgrade: a rolling update from an earlier release on PostgreSQL,
 * the way back, and the update again. Promotions are in the middle of a step
 * whenever a replica is replaced.
 */
import fs from 'node:fs/promises';
import path from 'node:path';
import { parse } from 'yaml';
import { readPage } from '../docs/lib/pages';
import { extractRelease } from './lib/extractRelease';
import { checkAll } from './lib/invariants';
import { finishJourney, startJourney } from './lib/journey';
import { Replica } from './lib/Replica';
import { Report } from './lib/Report';
import { TestCluster } from './lib/TestCluster';
import { until } from './lib/until';

/** The last build of 0.1.0. */
const COMMIT = '802c373';

const results = path.resolve(__dirname, '../../.test-results/upgrade');

interface Deployment {
  /** Folder of an earlier release. Defaults to the current code. */
  release?: string;
  config?: object;
}

async function main(): Promise<boolean> {
  await fs.rm(results, { recursive: true, force: true });
  await fs.mkdir(results, { recursive: true });
  const release = extractRelease(COMMIT);
  const report = new Report();
  const cluster = await TestCluster.start({
    name: 'upgrade',
    pipelines: 4,
    leaseMs: 20_000,
    results,
    release,
  });
  const rollOut = async (name: string, deployment: Deployment) => {
    for (const replica of cluster.replicas) {
      await report.case(`${name}: replica ${replica.name}`, () =>
        replaceUnderLoad(cluster, report, replica, deployment),
      );
    }
  };
  try {
    await rollOut(`update from ${COMMIT}`, {});
    await report.case(`${COMMIT} needs the documented setting`, () =>
      checkRefusal(cluster, release),
    );
    await rollOut(`back to ${COMMIT}`, { release, config: settingToGoBack() });
    await rollOut('update again', {});
  } finally {
    await cluster.stop();
  }
  return report.print();
}

async function replaceUnderLoad(
  cluster: TestCluster,
  report: Report,
  replica: Replica,
  deployment: Deployment,
): Promise<string[]> {
  await cluster.ensureRunning();
  const run = await cluster.arm();
  const respond = cluster.effects.withhold('slow');
  const journeys = await Promise.all(
    cluster.pipelines.map(pipeline => startJourney(cluster, pipeline)),
  );
  try {
    await until('all promotions to be in their slow step', () =>
      journeys.every(({ version }) =>
        cluster.effects.effects.some(
          effect => effect.version === version && effect.name === 'slow',
        ),
      ),
    );
    await deploy(replica, deployment);
    report.injected('replaced replica');
  } finally {
    respond();
  }
  await Promise.all(journeys.map(journey => finishJourney(cluster, journey)));
  const { version } = await cluster.clientOf(replica).request('/health');
  return [
    // 0.1.0 reports no version.
    ...(Boolean(version) === Boolean(deployment.release)
      ? [`the replica runs the wrong code: ${version}`]
      : []),
    ...(await checkAll(cluster, report, journeys, {
      trace: await run.trace(),
    })),
  ];
}

async function checkRefusal(
  { replicas: [replica] }: TestCluster,
  release: string,
): Promise<string[]> {
  const outcome = await deploy(replica, { release }).then(
    () => 'it started',
    (error: Error) => error.message,
  );
  await deploy(replica, {});
  return outcome.includes('The migration directory is corrupt')
    ? []
    : [outcome];
}

async function deploy(replica: Replica, { release, config }: Deployment) {
  await replica.kill('SIGTERM');
  replica.release = release;
  replica.extraConfig = config;
  replica.start();
  await replica.ready();
}

function settingToGoBack(): object {
  const { blocks } = readPage('docs/operations/upgrading-from-0.1.md');
  return parse(blocks[0].text);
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

/*
 * npm test -- upgrade: a rolling update from the previous release on PostgreSQL.
 * Whenever a replica is replaced, promotions are in the middle of a step, and
 * others wait.
 */
import { TestGithub } from '@promotions/testkit/github';
import fs from 'node:fs/promises';
import path from 'node:path';
import { checkLeftovers } from './lib/compatibility';
import { extractRelease } from './lib/extractRelease';
import { checkAll } from './lib/invariants';
import { finishJourney, Journey, startJourney } from './lib/journey';
import { Replica } from './lib/Replica';
import { Report } from './lib/Report';
import { TestCluster } from './lib/TestCluster';
import { until } from './lib/until';
import { WaitingForGit } from './lib/WaitingForGit';
import { WaitingWork } from './lib/WaitingWork';

const PREVIOUS = { version: '1.5.0', commit: 'bea13a379' };

/** The pipelines of each replacement. Two more wait for a whole rollout. */
const PIPELINES = [
  { running: ['app-0', 'app-1', 'app-2'], waiting: 'app-3', git: 'app-9' },
  { running: ['app-4', 'app-5', 'app-6'], waiting: 'app-7', git: 'app-10' },
];
const THROUGHOUT = { waiting: 'app-8', git: 'app-11' };

const results = path.resolve(__dirname, '../../.test-results/upgrade');

async function main(): Promise<boolean> {
  await fs.rm(results, { recursive: true, force: true });
  await fs.mkdir(results, { recursive: true });
  const report = new Report();
  const github = await TestGithub.start();
  const cluster = await TestCluster.start({
    name: PREVIOUS.version,
    pipelines: 12,
    leaseMs: 20_000,
    results,
    release: extractRelease(PREVIOUS.commit),
    github,
  });
  try {
    const all = [THROUGHOUT, ...PIPELINES];
    await WaitingWork.prepare(
      cluster,
      all.map(({ waiting }) => waiting),
    );
    await WaitingForGit.prepare(
      cluster,
      github,
      all.map(({ git }) => git),
    );
    await report.case(`update from ${PREVIOUS.version}`, () =>
      rollOut(cluster, report),
    );
  } finally {
    await cluster.stop();
    await github.stop();
  }
  return report.print();
}

/** Replaces one replica after the other. In between, both versions do work. */
async function rollOut(
  cluster: TestCluster,
  report: Report,
): Promise<string[]> {
  await cluster.ensureRunning();
  const run = await cluster.arm();
  const { replicas } = cluster;
  const problems: string[] = [];
  const journeys: Journey[] = [];
  const throughout = await startWaiting(cluster, replicas[0], THROUGHOUT);
  for (const [n, replica] of replicas.entries()) {
    const { running } = PIPELINES[n];
    const waiting = await startWaiting(cluster, replica, PIPELINES[n]);
    journeys.push(...(await replaceUnderLoad(cluster, running, replica)));
    report.injected('replaced replica');
    problems.push(...(await checkTrains(cluster, replica)));
    for (const work of [...throughout, ...waiting]) {
      problems.push(...(await work.checkAfterReading(replica)));
    }
    // Both versions rebuild the rows of the matrix, and read each other's.
    for (const each of replicas) {
      await cluster.clientOf(each).request('/fleet/matrix');
    }
    for (const work of waiting) {
      problems.push(...(await work.finish(replica)));
    }
  }
  for (const work of throughout) {
    problems.push(...(await work.finish(replicas[0])));
  }
  return [
    ...problems,
    ...(await checkLeftovers(cluster, THROUGHOUT.waiting)),
    ...(await checkAll(cluster, report, journeys, {
      trace: await run.trace(),
    })),
  ];
}

/** Checks that trains are refused until the last replica is replaced. */
async function checkTrains(
  cluster: TestCluster,
  replica: Replica,
): Promise<string[]> {
  const body = { pipelines: ['unknown'], environment: 'prod' };
  const { status } = await cluster
    .clientOf(replica)
    .call('/promotions/trains', { method: 'POST', body });
  // Once trains are allowed, the request fails for its unknown pipeline.
  const expected = replica === cluster.replicas.at(-1) ? 404 : 409;
  return status === expected
    ? []
    : [`A new train got HTTP ${status} instead of ${expected}.`];
}

async function startWaiting(
  cluster: TestCluster,
  replica: Replica,
  { waiting, git }: typeof THROUGHOUT,
): Promise<Array<WaitingWork | WaitingForGit>> {
  return Promise.all([
    WaitingWork.start(cluster, replica, waiting),
    WaitingForGit.start(cluster, cluster.options.github!, replica, git),
  ]);
}

async function replaceUnderLoad(
  cluster: TestCluster,
  pipelines: string[],
  replica: Replica,
): Promise<Journey[]> {
  const respond = cluster.effects.withhold('slow');
  const journeys = await Promise.all(
    pipelines.map(pipeline => startJourney(cluster, pipeline)),
  );
  try {
    await until('all promotions to be in their slow step', () =>
      journeys.every(({ version }) =>
        cluster.effects.effects.some(
          effect => effect.version === version && effect.name === 'slow',
        ),
      ),
    );
    await upgrade(replica);
  } finally {
    respond();
  }
  await Promise.all(journeys.map(journey => finishJourney(cluster, journey)));
  return journeys;
}

async function upgrade(replica: Replica) {
  await replica.kill('SIGTERM');
  replica.release = undefined;
  replica.start();
  await replica.ready();
  const folder = path.join(__dirname, '../../plugins');
  if (!replica.plugin.startsWith(await fs.realpath(folder))) {
    throw new Error(`Replica ${replica.name} has loaded ${replica.plugin}`);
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

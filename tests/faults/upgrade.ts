/*
 * npm test -- upgrade: a rolling update from each earlier release on PostgreSQL,
 * the way back, and the update again. Whenever a replica is replaced, promotions
 * are in the middle of a step, and others wait. Name a version to run only its
 * cases: npm test -- upgrade -- 1.1.0
 */
import { TestGithub } from '@promotions/testkit/github';
import fs from 'node:fs/promises';
import path from 'node:path';
import { parse } from 'yaml';
import { readPage } from '../docs/lib/pages';
import { checkLeftovers, checkLinks } from './lib/compatibility';
import { extractRelease } from './lib/extractRelease';
import { checkAll } from './lib/invariants';
import { finishJourney, Journey, startJourney } from './lib/journey';
import { Replica } from './lib/Replica';
import { Report } from './lib/Report';
import { TestCluster } from './lib/TestCluster';
import { until } from './lib/until';
import { WaitingForGit } from './lib/WaitingForGit';
import { WaitingWork } from './lib/WaitingWork';

interface Release {
  version: string;
  commit: string;
  /** The setting without which it does not start on a migrated database. */
  settingToGoBack?: object;
  /** Whether pull requests and unresolved reports are in flight too. */
  waitsForGit?: boolean;
  /** Whether its documents can have `links`. */
  knowsLinks?: boolean;
}

const RELEASES: Release[] = [
  {
    version: '1.5.0',
    commit: 'bea13a379',
    waitsForGit: true,
    knowsLinks: true,
  },
  { version: '1.4.0', commit: '4091133d', waitsForGit: true, knowsLinks: true },
  { version: '1.3.0', commit: 'cd0dd8dd', waitsForGit: true, knowsLinks: true },
  { version: '1.2.0', commit: '14f0b5e3', waitsForGit: true, knowsLinks: true },
  { version: '1.1.0', commit: '10f03c30', waitsForGit: true },
  { version: '1.0.0', commit: 'f4697f5' },
  { version: '0.1.0', commit: '802c373', settingToGoBack: documentedSetting() },
];

/** The pipelines of each replacement. Two more wait for a whole rollout. */
const PIPELINES = [
  { running: ['app-0', 'app-1', 'app-2'], waiting: 'app-3', git: 'app-9' },
  { running: ['app-4', 'app-5', 'app-6'], waiting: 'app-7', git: 'app-10' },
];
const THROUGHOUT = { waiting: 'app-8', git: 'app-11' };
const WITH_LINKS = 'app-12';

/** An update mostly waits for timers, and uses about half a core. */
const CONCURRENT_RELEASES = 2;

const results = path.resolve(__dirname, '../../.test-results/upgrade');

interface Deployment {
  /** Folder of an earlier release. Defaults to the current code. */
  release?: string;
  config?: object;
}

async function main(): Promise<boolean> {
  await fs.rm(results, { recursive: true, force: true });
  await fs.mkdir(results, { recursive: true });
  const report = new Report();
  const named = process.argv.slice(2);
  const waiting = RELEASES.filter(
    ({ version }) => named.length === 0 || named.includes(version),
  );
  const work = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      await updateAndGoBack(next, report);
    }
  };
  await Promise.all(Array.from({ length: CONCURRENT_RELEASES }, work));
  return report.print();
}

async function updateAndGoBack(
  {
    version,
    commit,
    settingToGoBack: config,
    waitsForGit,
    knowsLinks,
  }: Release,
  report: Report,
) {
  const release = extractRelease(commit);
  const github = waitsForGit ? await TestGithub.start() : undefined;
  const cluster = await TestCluster.start({
    name: version,
    pipelines: 13,
    leaseMs: 20_000,
    results,
    release,
    github,
  });
  const rollOutCase = async (name: string, deployment: Deployment) => {
    await report.case(name, () => rollOut(cluster, report, deployment));
    if (version === '1.1.0') {
      await report.case(`a document with links, ${name}`, () =>
        checkLinks(
          cluster,
          WITH_LINKS,
          deployment.release && !knowsLinks ? 'Broken' : 'Good',
        ),
      );
    }
  };
  try {
    const all = [THROUGHOUT, ...PIPELINES];
    await WaitingWork.prepare(
      cluster,
      all.map(({ waiting }) => waiting),
    );
    if (github) {
      await WaitingForGit.prepare(
        cluster,
        github,
        all.map(({ git }) => git),
      );
    }
    await rollOutCase(`update from ${version}`, {});
    if (config) {
      await report.case(`${version} needs the documented setting`, () =>
        checkRefusal(cluster, release),
      );
    }
    await rollOutCase(`back to ${version}`, { release, config });
    await rollOutCase(`update from ${version} again`, {});
  } finally {
    await cluster.stop();
    await github?.stop();
  }
}

/** Replaces one replica after the other. In between, both versions do work. */
async function rollOut(
  cluster: TestCluster,
  report: Report,
  deployment: Deployment,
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
    journeys.push(
      ...(await replaceUnderLoad(cluster, running, replica, deployment)),
    );
    report.injected('replaced replica');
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
    ...(deployment.release
      ? []
      : await checkLeftovers(cluster, THROUGHOUT.waiting)),
    ...(await checkAll(cluster, report, journeys, {
      trace: await run.trace(),
    })),
  ];
}

async function startWaiting(
  cluster: TestCluster,
  replica: Replica,
  { waiting, git }: typeof THROUGHOUT,
): Promise<Array<WaitingWork | WaitingForGit>> {
  const { github } = cluster.options;
  return Promise.all([
    WaitingWork.start(cluster, replica, waiting),
    ...(github ? [WaitingForGit.start(cluster, github, replica, git)] : []),
  ]);
}

async function replaceUnderLoad(
  cluster: TestCluster,
  pipelines: string[],
  replica: Replica,
  deployment: Deployment,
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
    await deploy(replica, deployment);
  } finally {
    respond();
  }
  await Promise.all(journeys.map(journey => finishJourney(cluster, journey)));
  return journeys;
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
  const folder = path.join(release ?? path.join(__dirname, '../..'), 'plugins');
  if (!replica.plugin.startsWith(await fs.realpath(folder))) {
    throw new Error(`Replica ${replica.name} has loaded ${replica.plugin}`);
  }
}

function documentedSetting(): object {
  const { blocks } = readPage('docs/operations/upgrading-from-1.2.md');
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

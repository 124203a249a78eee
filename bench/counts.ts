/*
 * Counts the statements, rows, snapshots, cluster requests and git processes of a
 * small company (see `company.ts`) in six situations. Counts hardly depend on the machine.
 *
 *   yarn bench counts [--components 15] [--json]
 *
 *   --snapshots <dir>   where the seeded company is stored and reused
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Company } from './company/Company';
import { Load } from './company/Load';
import { installPrograms, snapshotOf } from './company/prepare';
import { within } from './company/wait';
import { line } from './lib/measure';
import { run } from './lib/run';

const TIMEOUT_SECONDS = 300;
/**
 * A new process continues the stored schedules, so it is quiet long before its
 * start is over. It first probes a target when the previous process's lease ends,
 * within 30 seconds, and first reads the documents within a minute.
 */
const START_SECONDS = 75;
/**
 * A whole number of periods of all idle work: ten reads of the documents, five
 * polls of a registry, and three renewals of a condition.
 */
const IDLE_SECONDS = 600;
/**
 * Periodic work comes in bursts, and one can fall into the few seconds of a commit.
 * It can only add to a count, so the lowest count of several commits is used.
 */
const COMMITS = 3;
/** Those bursts would also distort the count of one short release. */
const RELEASES = 4;
/** Includes each registry's poll once, so that subtracting the idle work removes it. */
const WAIT_SECONDS = 120;
/** After this, a step has sent its requests and only waits. */
const SETTLE_SECONDS = 10;

const COLUMNS = {
  statements: 'statements',
  rowsWritten: 'rows written',
  snapshots: 'snapshots',
  reportsStored: 'reports',
  clusterRequests: 'cluster requests',
  accessChecks: 'access checks',
  gitProcesses: 'git processes',
};

type Counts = Record<keyof typeof COLUMNS | 'seconds', number>;

const { values } = parseArgs({
  options: {
    components: { type: 'string', default: '15' },
    snapshots: { type: 'string' },
    json: { type: 'boolean' },
  },
});

function mapCounts(value: (key: keyof Counts) => number): Counts {
  const keys = [...Object.keys(COLUMNS), 'seconds'] as Array<keyof Counts>;
  return Object.fromEntries(keys.map(key => [key, value(key)])) as Counts;
}

async function countSituations(company: Company) {
  const read = async () => ({
    ...(await company.backend.call('counts')),
    gitProcesses: company.gitProcesses.count,
    seconds: process.uptime(),
  });
  const count = async (work: () => Promise<unknown>) => {
    const before = await read();
    await work();
    const after = await read();
    return mapCounts(key => after[key] - before[key]);
  };
  const load = await Load.start(company, company.components);
  const settle = () => load.waitUntilQuiet(TIMEOUT_SECONDS);
  // The first start finds what has changed since the seeding.
  await load.catchUp(TIMEOUT_SECONDS);
  await company.stopBackend();
  await company.startBackend({ promotions: true });
  await sleep(START_SECONDS * 1000);
  await settle();
  const start = await read();

  const idle = await count(() => sleep(IDLE_SECONDS * 1000));
  const aboveIdle = (used: Counts, repeats = 1) =>
    mapCounts(
      key => (used[key] - (idle[key] / idle.seconds) * used.seconds) / repeats,
    );
  const commits: Counts[] = [];
  for (let n = 0; n < COMMITS; n++) {
    commits.push(
      await count(async () => {
        await company.branch.commitUnrelatedChange();
        await settle();
      }),
    );
  }
  const release = async () => {
    await load.pushImage();
    await settle();
  };
  // The first release clones the repository.
  await release();
  const promotions = await count(async () => {
    for (let n = 0; n < RELEASES; n++) {
      await release();
    }
  });
  const poll = await count(() => company.pollRepository());
  load.argoCd.targets.forEach(({ name }) => load.argoCd.stalled.add(name));
  await load.pushImage();
  await within(TIMEOUT_SECONDS, () => load.pending('dev').length === 0);
  await sleep(SETTLE_SECONDS * 1000);
  const waiting = await count(() => sleep(WAIT_SECONDS * 1000));
  await load.argoCd.stop();
  return {
    start: mapCounts(key => start[key]),
    idleMinute: mapCounts(key => (idle[key] / idle.seconds) * 60),
    commit: mapCounts(key => Math.min(...commits.map(it => it[key]))),
    // A release promotes to dev and staging.
    promotion: aboveIdle(promotions, 2 * RELEASES),
    poll,
    waitingMinute: aboveIdle(waiting, WAIT_SECONDS / 60),
  };
}

type Situations = Awaited<ReturnType<typeof countSituations>>;

const TITLES: Record<keyof Situations, string> = {
  start: `The first ${START_SECONDS} seconds after a start`,
  idleMinute: 'An idle minute',
  commit: 'An unrelated commit, with background work',
  promotion: 'One promotion, above idle',
  poll: 'The git poll after those promotions',
  waitingMinute: 'A minute of waiting for Argo CD, above idle',
};

run(async () => {
  const size = Number(values.components);
  if (!Number.isInteger(size) || size < 3) {
    throw new Error('--components must be 3 or more.');
  }
  await installPrograms('watched');
  const snapshot = await snapshotOf(size, 'watched', values.snapshots);
  const company = await Company.start(size, 'watched', snapshot);
  const situations = await countSituations(company);
  await company.stop();
  if (values.json) {
    console.log(JSON.stringify(situations));
    return;
  }
  line(`${size * 3} targets`, ...Object.values(COLUMNS));
  for (const [name, counts] of Object.entries(situations)) {
    line(
      TITLES[name as keyof Situations],
      ...Object.keys(COLUMNS).map(key =>
        Math.max(0, counts[key as keyof Counts]).toFixed(0),
      ),
    );
  }
});

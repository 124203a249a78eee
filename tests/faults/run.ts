/*
 * Lets things go wrong around two replicas of the backend, at every point of
 * their work, and checks what must hold whatever happens.
 *
 *   yarn test:faults                  all faults at all points
 *   yarn test:faults --short          the milestones, in a few minutes
 *   yarn test:faults --only <words>   cases whose name has the words (repeatable)
 *   yarn test:faults --from <n>       the n-th case and those after it
 *   yarn test:faults --list           names of all cases
 *   yarn test:faults --lanes 1        how many pairs of replicas run side by side
 */
import fs from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { Case } from './lib/Case';
import { Lane } from './lib/Lane';
import { Report } from './lib/Report';
import { faultsAt, listPoints } from './scenarios/atPoints';
import { clockCases } from './scenarios/clocks';
import { databaseCases } from './scenarios/database';
import { eventCases } from './scenarios/events';
import { jobCases } from './scenarios/jobs';
import { shutdownCases } from './scenarios/shutdown';

const results = path.resolve(__dirname, '../../.test-results/faults');

/**
 * Short, so that nobody waits long for a take-over, but longer than a busy
 * machine lets a heartbeat wait.
 */
const LEASE_MS = 5_000;
/** Of faults that meet with many at once, those that are tried in short. */
const SHORT =
  /^PostgreSQL killed|^connection of one.*silent|by 10 min|^SIGTERM 300/;

const PIPELINES = { short: 4, whole: 8 };
/** A case waits for about half of its time, so two lanes keep one core busy. */
const LANES = Math.min(8, 2 * availableParallelism());

const { values: options } = parseArgs({
  options: {
    short: { type: 'boolean', default: false },
    list: { type: 'boolean', default: false },
    only: { type: 'string', multiple: true },
    from: { type: 'string', default: '1' },
    lanes: { type: 'string', default: String(LANES) },
  },
});

const lanes: Lane[] = [];

async function main(): Promise<boolean> {
  await fs.rm(results, { recursive: true, force: true });
  await fs.mkdir(results, { recursive: true });
  const report = new Report();
  try {
    lanes.push(
      ...(await Promise.all(
        Array.from({ length: Number(options.lanes) }, (_, n) => startLane(n)),
      )),
    );
    const points = await listPoints(lanes[0]);
    console.log(`${points.length} points in the work of a promotion`);
    const cases = casesOf(points)
      .slice(Number(options.from) - 1)
      .filter(
        ({ name }) => options.only?.some(words => name.includes(words)) ?? true,
      );
    if (options.list) {
      cases.forEach(({ name }) => console.log(name));
      console.log(`${cases.length} passed, 0 failed`);
      return true;
    }
    await Promise.all(lanes.map((_, n) => work(n, cases, report)));
  } finally {
    await Promise.all(lanes.map(lane => lane.stop()));
  }
  return report.print();
}

function startLane(n: number): Promise<Lane> {
  return Lane.start({
    name: `lane-${n}`,
    pipelines: options.short ? PIPELINES.short : PIPELINES.whole,
    leaseMs: LEASE_MS,
    results,
  });
}

function casesOf(points: Awaited<ReturnType<typeof listPoints>>): Case[] {
  const whole = !options.short;
  return [
    ...eventCases,
    ...databaseCases.filter(({ name }) => whole || SHORT.test(name)),
    ...faultsAt(points, whole),
    // These need other settings. Grouping them saves restarts.
    ...jobCases,
    ...shutdownCases.filter(({ name }) => whole || SHORT.test(name)),
    // Last, as they leave records from the future in their lanes.
    ...clockCases.filter(({ name }) => whole || SHORT.test(name)),
  ];
}

/** Takes one case after the other from those that are left. */
async function work(n: number, cases: Case[], report: Report): Promise<void> {
  for (let next = cases.shift(); next; next = cases.shift()) {
    const { name, run } = next;
    const lane = lanes[n];
    if (!(await report.case(name, () => run(lane, report)))) {
      console.log(`    What was done: ${await lane.explain(name)}`);
      // What a failed case has left behind would fail those after it.
      await lane.stop();
      lanes[n] = await startLane(n);
    }
  }
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  // What was begun is taken away at the end of the process.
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

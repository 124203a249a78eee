import type { Point, PointFault } from '../replica/FaultPoints';
import { Case } from '../lib/Case';
import { checkAll } from '../lib/invariants';
import {
  startJourney,
  finishJourney,
  Journey,
  runJourney,
} from '../lib/journey';
import { TestCluster } from '../lib/TestCluster';
import { TracedRun } from '../lib/TracedRun';
import { Report } from '../lib/Report';
import { sleep, until } from '../lib/until';

/** Display names of the faults. */
export const FAULT_NAMES: Record<PointFault, string> = {
  kill: 'SIGKILL',
  pause: 'SIGSTOP until taken over, then SIGCONT',
  cut: 'connection to the database cut',
  hold: 'PostgreSQL restarted',
  wipe: 'working directories removed',
};

/** Long enough for a worker that lost its lease to misbehave. */
const SETTLE_MS = 700;
/** Some points are not reached in every run. */
const MAX_ATTEMPTS = 3;

/** Runs journeys without faults, and returns all points that they reach. */
export async function listPoints(cluster: TestCluster): Promise<Point[]> {
  // What the replicas do only after their start would never be reached again.
  await runJourney(cluster, cluster.pipelines.at(-1)!);
  const found = new Map<string, Point>();
  for (const pipeline of cluster.pipelines.slice(0, 2)) {
    const run = await cluster.arm();
    await runJourney(cluster, pipeline);
    await sleep(SETTLE_MS);
    for (const { label, occurrence, moment } of await run.trace()) {
      found.set(keyOf({ label, occurrence, moment }), {
        label,
        occurrence,
        moment,
      });
    }
    await cluster.arm();
  }
  // Scheduled jobs run on their own timers, and have their own cases.
  return [...found.values()].filter(({ label }) => !/running_jobs/.test(label));
}

function keyOf({ label, occurrence, moment }: Point): string {
  return `${moment} ${label} #${occurrence}`;
}

/** A case that injects the fault once at the point. */
function caseAt(fault: PointFault, point: Point): Case {
  return {
    name: `${fault} ${keyOf(point)}`,
    async run(cluster, report) {
      for (let attempt = 1; ; attempt++) {
        const problems = await tryOnce(cluster, report, fault, point);
        if (problems || attempt === MAX_ATTEMPTS) {
          return problems;
        }
      }
    },
  };
}

/** Returns undefined if the point was not reached. */
async function tryOnce(
  cluster: TestCluster,
  report: Report,
  fault: PointFault,
  point: Point,
): Promise<string[] | undefined> {
  await cluster.ensureRunning();
  const run = await cluster.arm({ fault, point });
  const pipeline = cluster.nextPipeline();
  const problems: string[] = [];
  let journey: Journey | undefined;
  let done = false;
  const running = (async () => {
    journey = await startJourney(cluster, pipeline);
    await finishJourney(cluster, journey);
  })()
    .catch(error => {
      problems.push(String(error.message));
    })
    .finally(() => {
      done = true;
    });
  await until(
    'the point or the end',
    async () => (await run.hasFired()) || done,
    90_000,
  );
  if (!(await run.hasFired())) {
    // The last points come after the client has seen the result.
    await sleep(SETTLE_MS);
  }
  const hit = !(await run.cancel());
  if (hit) {
    report.injected(FAULT_NAMES[fault]);
    await atPoint(cluster, run, fault, running);
  }
  await running;
  if (!hit && problems.length === 0) {
    await cluster.arm();
    return undefined;
  }
  const trace = await run.trace();
  if (journey) {
    problems.push(...(await checkAll(cluster, report, [journey], { trace })));
  }
  return problems;
}

/** Performs the suite's part of the fault while the process is at its point. */
async function atPoint(
  cluster: TestCluster,
  run: TracedRun,
  fault: PointFault,
  running: Promise<void>,
): Promise<void> {
  const { replica: name } = await run.fired(30_000);
  const replica = cluster.replicas.find(each => each.name === name)!;
  if (fault === 'kill') {
    await until('the process to be gone', () => !replica.isAlive, 30_000);
    replica.start();
  } else if (fault === 'pause') {
    await running;
    replica.signal('SIGCONT');
    await sleep(SETTLE_MS);
  } else if (fault === 'hold') {
    await cluster.restartDatabase();
    await run.release();
  } else if (fault === 'wipe') {
    await cluster.wipe();
    await run.release();
  }
}

const starts = (prefix: string) => (point: Point) =>
  point.label.startsWith(prefix);
const isHttp = starts('http: ');
const isGit = starts('git: ');
const isPush = starts('git: push');
const isStatement = starts('statement: ');
/** A write that is, or may be, committed. */
const isWritten = (point: Point) =>
  !isStatement(point) && !isHttp(point) && !isGit(point);
const isAfter = ({ moment }: Point) => moment === 'after';

/** Periodic writes, whose later occurrences add no coverage. */
const isRepeated = ({ label, occurrence }: Point) =>
  occurrence > 2 &&
  /outbox|step_logs|update (pipelines|promotions|tasks)/.test(label);

/**
 * Steps that are equivalent to earlier ones, and starts of steps that are
 * equivalent to the point before their request.
 */
const EQUIVALENT_STEP =
  /\b(set|commit|slow|load|facts|release|report) (Running|Succeeded)|\b(push|announce|smoke) Running/;
const EQUIVALENT_EFFECT = /^http: (slow|load|release|report)/;

/** One point of each kind. */
const isMilestone = (point: Point) =>
  point.occurrence === 1 &&
  !/step_logs|resource_leases|^write: update/.test(point.label) &&
  !EQUIVALENT_STEP.test(point.label) &&
  !EQUIVALENT_EFFECT.test(point.label) &&
  (isHttp(point) || isPush(point) || (isWritten(point) && isAfter(point)));

/** The cases that inject a fault at a point. */
export interface PointCases {
  /** One point of each kind, for the faults that break the most. */
  milestones: Case[];
  /** All other cases, in one list for each kind of fault. */
  others: Case[][];
}

/** Lists the faults that can be injected at each point. */
export function listPointCases(points: Point[]): PointCases {
  const candidates = points.filter(point => !isRepeated(point));
  const at = (fault: PointFault, predicate: (point: Point) => boolean) =>
    candidates.filter(predicate).map(point => caseAt(fault, point));
  const isInFlight = (point: Point) =>
    (isPush(point) || isHttp(point)) && point.moment !== 'before';
  const isAfterWrite = (point: Point) => isWritten(point) && isAfter(point);
  const milestones = [
    ...at('kill', isMilestone),
    // A worker that resumes late, with effects in flight.
    ...at('pause', point => isMilestone(point) && isInFlight(point)),
    ...at(
      'cut',
      point => isMilestone(point) && /succeeded|push Succ/.test(point.label),
    ),
  ];
  const all = [
    at('kill', () => true),
    at(
      'pause',
      point =>
        isWritten(point) || isHttp(point) || (isGit(point) && isAfter(point)),
    ),
    at('cut', isWritten),
    at('hold', isAfterWrite),
    at('wipe', point => isAfterWrite(point) && /_steps \(/.test(point.label)),
  ];
  const names = new Set(milestones.map(({ name }) => name));
  return {
    milestones,
    others: all.map(cases => cases.filter(({ name }) => !names.has(name))),
  };
}

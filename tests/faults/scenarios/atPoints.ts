import type { Point, PointFault } from '../replica/Points';
import { Case } from '../lib/Case';
import { checkAll } from '../lib/invariants';
import { begin, finish, Journey, travel } from '../lib/journey';
import { Lane } from '../lib/Lane';
import { LaneRun } from '../lib/LaneRun';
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
const AFTERMATH_MS = 700;
/** Some points are not reached in every run. */
const TRIES = 3;

/** Runs journeys without faults, and returns all points that they reach. */
export async function listPoints(lane: Lane): Promise<Point[]> {
  const found = new Map<string, Point>();
  for (const pipeline of lane.pipelines.slice(0, 2)) {
    const run = await lane.arm();
    await travel(lane, pipeline);
    await sleep(AFTERMATH_MS);
    for (const { label, occurrence, moment } of await run.trace()) {
      found.set(keyOf({ label, occurrence, moment }), {
        label,
        occurrence,
        moment,
      });
    }
    await lane.arm();
  }
  // Scheduled jobs run on their own timers, and have their own cases.
  return [...found.values()].filter(({ label }) => !/running_jobs/.test(label));
}

function keyOf({ label, occurrence, moment }: Point): string {
  return `${moment} ${label} #${occurrence}`;
}

/** A case that injects the fault once at the point. */
export function caseAt(fault: PointFault, point: Point): Case {
  const name = `${fault} ${keyOf(point)}`;
  return {
    name,
    async run(lane, report) {
      for (let attempt = 1; ; attempt++) {
        const problems = await tryOnce(lane, report, fault, point);
        if (problems) {
          return problems;
        }
        if (attempt === TRIES) {
          report.notReached(name);
          return [];
        }
      }
    },
  };
}

/** Returns undefined if the point was not reached. */
async function tryOnce(
  lane: Lane,
  report: Report,
  fault: PointFault,
  point: Point,
): Promise<string[] | undefined> {
  await lane.revive();
  const run = await lane.arm({ fault, point });
  const pipeline = lane.nextPipeline();
  const problems: string[] = [];
  let journey: Journey | undefined;
  let over = false;
  const travelling = (async () => {
    journey = await begin(lane, pipeline);
    await finish(lane, journey);
  })()
    .catch(error => {
      problems.push(String(error.message));
    })
    .finally(() => {
      over = true;
    });
  await until(
    'the point or the end',
    async () => (await run.hasFired()) || over,
    90_000,
  );
  if (!(await run.hasFired())) {
    // The last points come after the client has seen the result.
    await sleep(AFTERMATH_MS);
  }
  const hit = !(await run.cancel());
  if (hit) {
    report.injected(FAULT_NAMES[fault]);
    await atPoint(lane, run, fault, travelling);
  }
  await travelling;
  if (!hit && problems.length === 0) {
    await lane.arm();
    return undefined;
  }
  const trace = await run.trace();
  if (journey) {
    problems.push(...(await checkAll(lane, report, [journey], { trace })));
  }
  return problems;
}

/** Performs the suite's part of the fault while the process is at its point. */
async function atPoint(
  lane: Lane,
  run: LaneRun,
  fault: PointFault,
  travelling: Promise<void>,
): Promise<void> {
  const { replica: name } = await run.fired(30_000);
  const replica = lane.replicas.find(each => each.name === name)!;
  if (fault === 'kill') {
    await until('the process to be gone', () => !replica.isAlive, 30_000);
    replica.start();
  } else if (fault === 'pause') {
    await travelling;
    replica.signal('SIGCONT');
    await sleep(AFTERMATH_MS);
  } else if (fault === 'hold') {
    await lane.restartDatabase();
    await run.release();
  } else if (fault === 'wipe') {
    await lane.wipe();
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

/** Steps that are equivalent to earlier ones. */
const ALIKE = /\b(set|commit|slow|load|facts)\b (Running|Succeeded)/;
const ALIKE_EFFECT = /^http: (slow|load|release|report)/;

/** One point of each kind. */
const isMilestone = (point: Point) =>
  point.occurrence === 1 &&
  !/step_logs|^write: update/.test(point.label) &&
  !ALIKE.test(point.label) &&
  !ALIKE_EFFECT.test(point.label) &&
  (isHttp(point) || isPush(point) || (isWritten(point) && isAfter(point)));

/** Selects the faults to inject at each point. */
export function faultsAt(points: Point[], whole: boolean): Case[] {
  const fit = points.filter(point => !isRepeated(point));
  const at = (fault: PointFault, which: (point: Point) => boolean) =>
    fit.filter(which).map(point => caseAt(fault, point));
  if (!whole) {
    const late = (point: Point) =>
      isMilestone(point) &&
      (isPush(point) || isHttp(point)) &&
      point.moment !== 'before';
    return [
      ...at('kill', isMilestone),
      // A worker that resumes late, with effects in flight.
      ...at('pause', late),
      ...at(
        'cut',
        point => isMilestone(point) && /succeeded|push Succ/.test(point.label),
      ),
    ];
  }
  return [
    ...at('kill', () => true),
    ...at('pause', point => isWritten(point) || isHttp(point)),
    ...at('pause', point => isGit(point) && isAfter(point)),
    ...at('cut', isWritten),
    ...at('hold', point => isWritten(point) && isAfter(point)),
    ...at(
      'wipe',
      point =>
        isWritten(point) && isAfter(point) && /_steps \(/.test(point.label),
    ),
  ];
}

import { checkAll } from '../lib/invariants';
import { begin, finish, Journey } from '../lib/journey';
import { Lane, Overrides } from '../lib/Lane';
import { Report } from '../lib/Report';
import { sleep } from '../lib/until';
import type { TraceLine } from '../replica/Points';

/** Long enough for a worker that lost its lease to misbehave. */
const AFTERMATH_MS = 700;

/**
 * Runs journeys through many pipelines concurrently, and injects a fault
 * meanwhile.
 */
export async function crowd(
  lane: Lane,
  report: Report,
  options: {
    /** Number of journeys. Defaults to one per pipeline. */
    size?: number;
    overrides?: Overrides;
    /** Additional checks of the trace. */
    also?: (trace: TraceLine[]) => string[];
    /** Called once the journeys have started. */
    meanwhile: (journeys: Journey[]) => Promise<void>;
  },
): Promise<string[]> {
  await lane.revive(options.overrides);
  const run = await lane.arm();
  const pipelines = lane.pipelines.slice(0, options.size);
  const problems: string[] = [];
  const journeys = await Promise.all(
    pipelines.map(pipeline => begin(lane, pipeline)),
  );
  const failed = (error: Error) => {
    problems.push(error.message);
  };
  const ways = journeys.map(journey => finish(lane, journey).catch(failed));
  await options.meanwhile(journeys).catch(failed);
  await Promise.all(ways);
  await sleep(AFTERMATH_MS);
  const trace = await run.trace();
  problems.push(
    ...(options.also?.(trace) ?? []),
    ...(await checkAll(lane, report, journeys, {
      trace,
      wrongClock: options.overrides?.clockOffsetsMs !== undefined,
    })),
  );
  return problems;
}

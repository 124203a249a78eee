import {
  addMeasurement,
  measurementOf,
} from '../../planner/steps/measurements';
import { resetStep } from '../../planner/steps/transitions';
import { Work } from '../../engine/work/work';
import { saveAll, WorkEnd, WorkSession } from '../session/session';

/** Returns when the next measurement is due, if that is in the future. */
export function nextMeasurementAt(
  { task }: Work,
  now: Date,
): string | undefined {
  const nextAt = task?.measurements?.nextAt;
  return nextAt && Date.parse(nextAt) > now.getTime() ? nextAt : undefined;
}

/**
 * Resets the steps of the previous measurement, which all ended before this one
 * was due. Steps of an interrupted measurement are kept, so that it resumes.
 *
 * @throws LeaseLostError
 */
export async function resetPreviousMeasurement(
  session: WorkSession,
): Promise<void> {
  const nextAt = session.task?.measurements?.nextAt;
  const previous = session.steps.filter(
    ({ finishedAt }) =>
      nextAt && finishedAt && Date.parse(finishedAt) < Date.parse(nextAt),
  );
  await saveAll(session, previous.map(resetStep));
}

/**
 * Counts the ended steps of a repeated task as a measurement. Other work is
 * returned unchanged.
 *
 * @returns the final result, or when the next measurement is due
 * @throws LeaseLostError
 */
export async function recordMeasurement(
  { host, plan: { repeat }, steps, task }: WorkSession,
  end: WorkEnd,
): Promise<WorkEnd | { phase: 'Running'; wakeAt: string }> {
  if (!repeat || !task?.measurements || end.phase === 'Aborted') {
    return end;
  }
  const before = task.measurements;
  const state = end.phase;
  const add = (message?: string) =>
    addMeasurement(
      repeat,
      before,
      measurementOf(steps, { state, message, now: host.now() }),
    );
  const { measurements, phase, message } = add(end.message);
  if (phase !== 'Running') {
    const cause = add(end.cause).message;
    return { ...end, phase, message, cause, measurements };
  }
  await host.saveProgress?.({ measurements, message });
  return { phase, wakeAt: measurements.nextAt! };
}

import {
  Measurement,
  Measurements,
  Repeat,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  toInstant,
  toMillis,
  withoutSealedOutput,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** Limits the stored text, because every snapshot includes it. */
const MAX_TEXT_LENGTH = 300;

export function startMeasurements(repeat: Repeat, now: Date): Measurements {
  return {
    count: repeat.count,
    failureLimit: repeat.failureLimit,
    results: [],
    errors: 0,
    nextAt: toInstant(now.getTime() + repeat.initialDelay),
  };
}

/** Returns the one-based number of the current run, counting errors too. */
export function runNumber(measurements: Measurements): number {
  return measured(measurements).length + measurements.errors + 1;
}

/**
 * Returns the result of a run whose steps have ended. Its value is the last
 * output named `value`.
 */
export function measurementOf(
  steps: readonly StepRecord[],
  end: { state: Measurement['state']; message?: string; now: Date },
): Measurement {
  const { state, message, now } = end;
  const value = steps
    .map(step => withoutSealedOutput(step).output?.value)
    .filter(each => each !== undefined)
    .at(-1);
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  // The next run resets only the steps that ended before it is due, and another
  // replica's clock may be ahead.
  const endedAt = Math.max(
    now.getTime(),
    ...steps.map(({ finishedAt }) => (finishedAt ? toMillis(finishedAt) : 0)),
  );
  return {
    state,
    at: toInstant(endedAt),
    ...(state !== 'Errored' && text !== undefined && { value: shorten(text) }),
    ...(message !== undefined && { message: shorten(message) }),
  };
}

/**
 * Adds a result. The task fails as soon as a limit is exceeded, and succeeds
 * after `count` measurements. Errors do not count as measurements.
 */
export function addMeasurement(
  repeat: Repeat,
  before: Measurements,
  result: Measurement,
): {
  measurements: Measurements;
  phase: Measurement['state'] | 'Running';
  message: string;
} {
  const isError = result.state === 'Errored';
  const { nextAt: _nextAt, ...rest } = before;
  const measurements = {
    ...rest,
    results: [...(isError ? before.results : measured(before)), result],
    errors: before.errors + (isError ? 1 : 0),
  };
  const done = measured(measurements);
  const failed = done.filter(({ state }) => state === 'Failed').length;
  const errors = measurements.results.length - done.length;
  const progress = describeMeasurements(measurements);
  const end = (phase: Measurement['state'], details: string) => ({
    measurements,
    phase,
    message: `${progress}${details} ${result.message ?? ''}`.trim(),
  });
  if (failed > repeat.failureLimit) {
    return end('Failed', ` (limit: ${repeat.failureLimit}).`);
  }
  if (errors > repeat.consecutiveErrorLimit) {
    return end('Errored', ` (limit: ${repeat.consecutiveErrorLimit}).`);
  }
  if (done.length >= repeat.count) {
    return { measurements, phase: 'Succeeded', message: `${progress}.` };
  }
  return {
    measurements: {
      ...measurements,
      nextAt: toInstant(toMillis(result.at) + repeat.interval),
    },
    phase: 'Running',
    message: `${progress}.`,
  };
}

/** Returns a summary such as `3 of 5 measurements, 1 failed`. */
export function describeMeasurements(measurements: Measurements): string {
  const { count, results } = measurements;
  const done = measured(measurements);
  const failed = done.filter(({ state }) => state === 'Failed').length;
  const errors = results.length - done.length;
  return [
    `${done.length} of ${count} ${
      count === 1 ? 'measurement' : 'measurements'
    }`,
    failed > 0 && `${failed} failed`,
    errors > 0 && (errors === 1 ? '1 error' : `${errors} consecutive errors`),
  ]
    .filter(Boolean)
    .join(', ');
}

function measured({ results }: Measurements): Measurement[] {
  return results.filter(({ state }) => state !== 'Errored');
}

function shorten(text: string): string {
  const characters = [...text];
  return characters.length > MAX_TEXT_LENGTH
    ? `${characters.slice(0, MAX_TEXT_LENGTH - 1).join('')}…`
    : text;
}

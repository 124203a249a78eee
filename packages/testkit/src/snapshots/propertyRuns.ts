/**
 * Number of cases for a slow property: all of them with
 * `PROMOTIONS_PROPERTY_RUNS=full`, otherwise the first third.
 */
export function propertyRuns(full: number): number {
  return process.env.PROMOTIONS_PROPERTY_RUNS === 'full'
    ? full
    : Math.ceil(full / 3);
}

const MINUTE = 60_000;

/**
 * Returns a timestamp the given minutes in the past. Negative values are in the
 * future.
 */
export const ago = (minutes: number) =>
  new Date(Date.now() - minutes * MINUTE).toISOString();

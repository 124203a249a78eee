import { Config } from '@backstage/config';
import { readDuration } from '@promotions/backstage-plugin-promotions-node';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';

/** Allowed range of the pull request polling interval, in milliseconds. */
export const INTERVAL_LIMITS = {
  shortest: 1_000,
  longest: 24 * 60 * 60 * 1000,
};

const KEY = 'promotions.git.pullRequests.interval';
export const DEFAULT_INTERVAL_MS = 30_000;

/**
 * Reads the polling interval `promotions.git.pullRequests.interval`.
 *
 * @returns milliseconds
 * @throws InputError if the value is invalid
 */
export function readInterval(config: Config): number {
  if (!config.has(KEY)) {
    return DEFAULT_INTERVAL_MS;
  }
  const invalid = ConfigError.at(
    KEY,
    "must be a duration from 1 second to 1 day, such as '30s' or { minutes: 1 }",
  );
  let interval: number;
  try {
    interval = readDuration(config, KEY);
  } catch {
    throw invalid;
  }
  const { shortest, longest } = INTERVAL_LIMITS;
  if (interval < shortest || interval > longest) {
    throw invalid;
  }
  return interval;
}

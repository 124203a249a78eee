import { Config, readDurationFromConfig } from '@backstage/config';
import { durationToMilliseconds } from '@backstage/types';
import { parseDuration } from '@promotions/backstage-plugin-promotions-common';

/**
 * Reads a configured duration in Backstage's formats (`90d`, `P90D`,
 * `{ minutes: 5 }`) or in that of pipeline documents (`1h30m`).
 *
 * @returns milliseconds
 * @throws Error if the value is not a duration
 *
 * @public
 */
export function readDuration(config: Config, key: string): number {
  try {
    return durationToMilliseconds(readDurationFromConfig(config, { key }));
  } catch {
    return parseDuration(config.getString(key));
  }
}

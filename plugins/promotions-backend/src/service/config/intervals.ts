import { Config } from '@backstage/config';
import {
  DAY,
  HOUR,
  MINUTE,
  number,
  NumberSetting,
  readNumbers,
  SECOND,
  duration,
} from './numbers';

const KIB = 1024;
const MIB = 1024 * KIB;

/** Numeric settings of `promotions.documents`. */
const DOCUMENTS = {
  refreshInterval: duration(MINUTE, SECOND, DAY),
  maxBytes: number(MIB, KIB, 100 * MIB),
  timeout: duration(10 * SECOND, 100, 10 * MINUTE),
} satisfies Record<string, NumberSetting>;

const DISCOVERY = {
  interval: duration(MINUTE, SECOND, DAY),
  timeout: duration(MINUTE, 100, HOUR),
} satisfies Record<string, NumberSetting>;

/**
 * Default poll interval for registries. Each poll requests a token, a tag listing and a
 * digest. The token can rarely be reused, because most expire after a minute.
 */
const REGISTRY_INTERVAL_MS = 2 * MINUTE;

const OVERRIDES = {
  maxDuration: duration(7 * DAY, MINUTE, 3650 * DAY),
} satisfies Record<string, NumberSetting>;

const RELEASES = {
  progressDeadline: duration(15 * MINUTE, SECOND, 30 * DAY),
  healthGracePeriod: duration(MINUTE, SECOND, DAY),
} satisfies Record<string, NumberSetting>;

const PEOPLE = {
  refreshInterval: duration(30 * SECOND, 0, DAY),
} satisfies Record<string, NumberSetting>;

/** Refresh intervals, timeouts and durations, in milliseconds. */
export interface IntervalsConfig {
  documents: {
    refreshIntervalMs: number;
    /** Whether documents are reread in rotation, because no interval is set. */
    rotates: boolean;
    maxBytes: number;
    timeoutMs: number;
  };
  discovery: {
    intervalMs: number;
    /** The slower interval of registries. Absent if an interval is set. */
    registryIntervalMs?: number;
    timeoutMs: number;
  };
  overrides: { maxDurationMs: number };
  releases: { progressDeadline: number; healthGracePeriod: number };
  /** How long group memberships are cached. */
  people: { refreshIntervalMs: number };
}

/**
 * @param config - the `promotions` configuration
 * @throws InputError naming the invalid key
 */
export function readIntervals(config: Config | undefined): IntervalsConfig {
  const documents = readNumbers(config, 'documents', DOCUMENTS, ['pushTopics']);
  const discovery = readNumbers(config, 'discovery', DISCOVERY);
  const overrides = readNumbers(config, 'overrides', OVERRIDES);
  const people = readNumbers(config, 'people', PEOPLE);
  return {
    documents: {
      refreshIntervalMs: documents.refreshInterval,
      rotates: !config?.has('documents.refreshInterval'),
      maxBytes: documents.maxBytes,
      timeoutMs: documents.timeout,
    },
    discovery: {
      intervalMs: discovery.interval,
      registryIntervalMs: config?.has('discovery.interval')
        ? undefined
        : REGISTRY_INTERVAL_MS,
      timeoutMs: discovery.timeout,
    },
    overrides: { maxDurationMs: overrides.maxDuration },
    releases: readNumbers(config, 'releases', RELEASES),
    people: { refreshIntervalMs: people.refreshInterval },
  };
}

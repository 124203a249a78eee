import { Config } from '@backstage/config';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  DAY,
  HOUR,
  MINUTE,
  number,
  NumberSetting,
  readNumbers,
  SECOND,
  sectionOf,
  duration,
} from './numbers';
import {
  NOTIFICATION_KINDS,
  NotificationKind,
} from '../../integrations/notifications/kinds';
import { OutboxLimits } from '../../integrations/outbox/OutboxSender';

const KIB = 1024;
const MIB = 1024 * KIB;

const concurrency = (defaultValue: number) => number(defaultValue, 1, 1_000);

/** Settings of `promotions.limits`. Each applies per process. */
export const LIMITS = {
  passes: concurrency(4),
  promotions: concurrency(4),
  tasks: concurrency(4),
  probes: concurrency(8),
  documents: concurrency(8),
  callsPerHost: concurrency(8),
  lease: duration(20 * SECOND, SECOND, 10 * MINUTE),
  drain: duration(5 * SECOND, 0, 5 * MINUTE),
  poll: duration(5 * SECOND, 200, MINUTE),
  freight: number(5_000, 100, 100_000),
  requestBytes: number(256 * KIB, 4 * KIB, 10 * MIB),
  stepOutputBytes: number(64 * KIB, KIB, MIB),
  logLines: number(10_000, 100, 1_000_000),
  logLineLength: number(8_000, 100, 100_000),
  conditionsPerStage: number(200, 1, 10_000),
  callTimeout: duration(10 * SECOND, 100, 10 * MINUTE),
  callBytes: number(MIB, KIB, 100 * MIB),
} satisfies Record<string, NumberSetting>;

/**
 * Settings of `promotions.outbox`, which delivers signals, events and
 * notifications.
 */
export const OUTBOX = {
  batch: number(100, 1, 1_000),
  concurrency: concurrency(4),
  lease: duration(MINUTE, SECOND, HOUR),
  poll: duration(2 * SECOND, 100, MINUTE),
  timeout: duration(10 * SECOND, 100, 4 * MINUTE),
  giveUpAfter: duration(DAY, MINUTE, 30 * DAY),
} satisfies Record<string, NumberSetting>;

/** Retention settings of `promotions.history`. */
export const HISTORY = {
  keep: number(100, 1, 100_000),
  for: duration(90 * DAY, DAY, 3650 * DAY),
  interval: duration(HOUR, 10 * SECOND, DAY),
  batch: number(500, 1, 10_000),
} satisfies Record<string, NumberSetting>;

/** Optional. If it is not set, archived records are never deleted. */
const ARCHIVE_FOR = { archiveFor: duration(365 * DAY, DAY, 3650 * DAY) };

/** Configurable limits. Durations are in milliseconds. */
export interface LimitsConfig {
  limits: Record<keyof typeof LIMITS, number>;
  outbox: OutboxLimits;
  history: Record<keyof typeof HISTORY, number> & { archiveFor?: number };
  notifications: { kinds: readonly NotificationKind[] };
}

/**
 * @param config - the `promotions` configuration
 * @throws InputError naming the invalid key
 */
export function readLimits(config: Config | undefined): LimitsConfig {
  const outbox = readNumbers(config, 'outbox', OUTBOX);
  if (outbox.timeout > outbox.lease / 2) {
    throw ConfigError.at(
      'promotions.outbox.timeout',
      'must be at most half of promotions.outbox.lease',
    );
  }
  const history = readNumbers(config, 'history', HISTORY, ['archiveFor']);
  const { archiveFor } = config?.has('history.archiveFor')
    ? readNumbers(config, 'history', ARCHIVE_FOR, Object.keys(HISTORY))
    : { archiveFor: undefined };
  if (archiveFor !== undefined && archiveFor < history.for) {
    throw ConfigError.at(
      'promotions.history.archiveFor',
      'must be at least as long as promotions.history.for',
    );
  }
  return {
    limits: readNumbers(config, 'limits', LIMITS),
    outbox: {
      batch: outbox.batch,
      concurrency: outbox.concurrency,
      leaseMs: outbox.lease,
      pollMs: outbox.poll,
      timeoutMs: outbox.timeout,
      giveUpAfterMs: outbox.giveUpAfter,
    },
    history: { ...history, ...(archiveFor !== undefined && { archiveFor }) },
    notifications: { kinds: notificationKinds(config) },
  };
}

function notificationKinds(
  config: Config | undefined,
): readonly NotificationKind[] {
  const path = 'promotions.notifications';
  const section = sectionOf(config, 'notifications');
  for (const key of section?.keys() ?? []) {
    if (key !== 'enabled' && key !== 'kinds') {
      throw ConfigError.at(
        `${path}.${key}`,
        'not a valid setting. Valid settings: enabled, kinds',
      );
    }
  }
  const enabled = section?.getOptional('enabled') ?? true;
  if (typeof enabled !== 'boolean') {
    throw ConfigError.at(`${path}.enabled`, 'must be true or false');
  }
  const kinds: unknown = section?.getOptional('kinds') ?? NOTIFICATION_KINDS;
  if (!Array.isArray(kinds) || !kinds.every(isKind)) {
    throw ConfigError.at(
      `${path}.kinds`,
      `must be a list. Valid entries: ${NOTIFICATION_KINDS.join(', ')}`,
    );
  }
  return enabled ? kinds : [];
}

function isKind(value: unknown): value is NotificationKind {
  return NOTIFICATION_KINDS.some(kind => kind === value);
}

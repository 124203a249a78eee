import {
  toInstant,
  toMillis,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  FreightWithStatus,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';

const SECOND = 1_000;
const MINUTE = 60 * SECOND;

/** Lookup intervals by the time since the artifact was found missing. Most arrive within minutes. */
const INTERVALS = [
  { untilMs: 2 * MINUTE, everyMs: 5 * SECOND },
  { untilMs: 60 * MINUTE, everyMs: 30 * SECOND },
  { untilMs: 24 * 60 * MINUTE, everyMs: 5 * MINUTE },
  { untilMs: Infinity, everyMs: 60 * MINUTE },
];
const MAX_INTERVAL_WHILE_REQUESTED_MS = 30 * SECOND;
const MAX_POLLED_FREIGHT = 10;

export interface ScheduledLookup {
  freight: FreightWithStatus;
  /** The same in every pass until that time, so that passes cause no further lookups. */
  nextAt: string;
  /** IDs of the promotions that wait for the freight. */
  requests: string[];
}

/**
 * Schedules the lookups of freight whose artifacts are missing: all that is
 * requested, and the newest of the rest. Freight that a user has allowed comes
 * last, because it only lacks its digests.
 */
export function scheduleArtifactLookups(
  { freight: all, promotions }: PipelineSnapshot,
  now: Date,
): ScheduledLookup[] {
  const rank = ({ freight, requests }: ScheduledLookup) =>
    requests.length > 0 ? 0 : 1 + Number(Boolean(freight.missing!.allowedBy));
  return all
    .filter(it => it.missing && !it.withdrawn)
    .sort(compareFreight)
    .map(freight => {
      const requests = promotions
        .filter(it => it.phase === 'Pending' && it.freight.includes(freight.id))
        .map(({ id }) => id);
      const since = toMillis(freight.missing!.since);
      const ageMs = Math.max(0, now.getTime() - since);
      const isAwaited = requests.length > 0 && !freight.missing!.allowedBy;
      const everyMs = Math.min(
        INTERVALS.find(({ untilMs }) => ageMs < untilMs)!.everyMs,
        isAwaited ? MAX_INTERVAL_WHILE_REQUESTED_MS : Infinity,
      );
      const nextAt = since + (Math.floor(ageMs / everyMs) + 1) * everyMs;
      return { freight, nextAt: toInstant(nextAt), requests };
    })
    .sort((a, b) => rank(a) - rank(b))
    .filter((it, n) => n < MAX_POLLED_FREIGHT || it.requests.length > 0);
}

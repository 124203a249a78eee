import {
  apiLimits,
  FreezeRequest,
  FreezeScopeRequest,
  parseDuration,
  TimeWindowInput,
} from '@promotions/backstage-plugin-promotions-common';
import { scheduleProblem } from '@promotions/backstage-plugin-promotions-common/engine';
import { toTimestamp } from './localTime';

/** Raw values of the freeze form. */
export interface FreezeFields {
  name: string;
  reason: string;
  entityRefs: string[];
  owners: string[];
  environments: string[];
  stages: string;
  labels: string;
  kind: 'absolute' | 'recurring';
  from: string;
  to: string;
  schedule: string;
  duration: string;
  timeZone: string;
}

/** Identifies an invalid field. */
export type FreezeFormError =
  | 'labels'
  | 'tooMany'
  | 'schedule'
  | 'duration'
  | 'to';

/**
 * Validates the form and builds the request. The backend performs the remaining
 * checks.
 */
export function freezeRequest(
  fields: FreezeFields,
  now: Date,
): { request: FreezeRequest } | { errors: FreezeFormError[] } {
  const scope = freezeScope(fields);
  const window = readWindow(fields, now);
  if (typeof scope === 'string' || typeof window === 'string') {
    return {
      errors: [scope, window].filter(read => typeof read === 'string'),
    };
  }
  return {
    request: {
      name: fields.name.trim(),
      reason: fields.reason.trim(),
      windows: [window],
      ...scope,
    },
  };
}

/** Builds the scope, which is shared by the preview and the freeze. */
export function freezeScope(
  fields: FreezeFields,
): FreezeScopeRequest | FreezeFormError {
  const { entityRefs, owners, environments } = fields;
  const labels = readLabels(fields.labels);
  if (!labels) {
    return 'labels';
  }
  if (entityRefs.length > apiLimits.freezeEntities) {
    return 'tooMany';
  }
  const stages = splitList(fields.stages);
  const selected = Object.entries({ entityRefs, owners, environments }).filter(
    ([, values]) => values.length > 0,
  );
  return {
    ...(selected.length > 0 && { selection: Object.fromEntries(selected) }),
    ...(stages.length > 0 && { stages }),
    ...(Object.keys(labels).length > 0 && { labels }),
  };
}

/** Splits a comma-separated list. */
export function splitList(text: string): string[] {
  return text
    .split(',')
    .map(part => part.trim())
    .filter(Boolean);
}

function readLabels(text: string): Record<string, string> | undefined {
  const pairs = splitList(text).map(part => part.split('='));
  return pairs.every(pair => pair.length === 2 && pair[0].trim())
    ? Object.fromEntries(
        pairs.map(([key, value]) => [key.trim(), value.trim()]),
      )
    : undefined;
}

function readWindow(
  fields: FreezeFields,
  now: Date,
): TimeWindowInput | FreezeFormError {
  if (fields.kind === 'recurring') {
    const { schedule, duration, timeZone } = fields;
    if (scheduleProblem(schedule.trim())) {
      return 'schedule';
    }
    try {
      parseDuration(duration.trim());
    } catch {
      return 'duration';
    }
    return {
      schedule: schedule.trim(),
      duration: duration.trim(),
      ...(timeZone.trim() && { timeZone: timeZone.trim() }),
    };
  }
  const from = toTimestamp(fields.from) ?? now.toISOString();
  const to = toTimestamp(fields.to);
  return to && from >= to ? 'to' : { from, ...(to && { to }) };
}

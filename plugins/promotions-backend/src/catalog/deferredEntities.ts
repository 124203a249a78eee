import { DocumentReading } from '../database/Store';
import { hostOf } from './references';

/**
 * Files read per host and sync. With one sync per minute, that uses 360 of the
 * 1,000 requests per hour that Bitbucket Cloud allows.
 */
const FILES_PER_SYNC = 6;
/**
 * Maximum number of syncs between two reads of a file. A host with too many
 * files for that gets a larger budget.
 */
const MAX_SYNCS_PER_ROTATION = 60;
/**
 * A document with errors is reread this many times sooner, because a fix or a recovery is expected.
 */
const ERROR_AGE_FACTOR = 10;

/**
 * Returns the entities that a sync skips to stay within the request budget of
 * each host. The least recently read go first. Read times are stored, so all
 * replicas share one rotation.
 */
export function deferredEntities(
  readings: DocumentReading[],
  now: Date,
): Set<string> {
  const ageOf = ({ readAt, hasErrors }: DocumentReading) =>
    (now.getTime() - readAt) * (hasErrors ? ERROR_AGE_FACTOR : 1);
  const filesByHost = new Map<string, Map<string, string>>();
  for (const { url, entityRef } of [...readings].sort(
    (a, b) => ageOf(b) - ageOf(a),
  )) {
    if (url !== undefined) {
      const files = filesByHost.get(hostOf(url)) ?? new Map();
      filesByHost.set(hostOf(url), files.set(`${entityRef} ${url}`, entityRef));
    }
  }
  const deferred = new Set(
    readings.flatMap(({ url, entityRef }) => (url ? entityRef : [])),
  );
  for (const files of filesByHost.values()) {
    const budget = Math.max(
      FILES_PER_SYNC,
      Math.ceil(files.size / MAX_SYNCS_PER_ROTATION),
    );
    [...files.values()].slice(0, budget).forEach(ref => deferred.delete(ref));
  }
  return deferred;
}

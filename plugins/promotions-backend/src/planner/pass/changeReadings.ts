import {
  listFailures,
  ChangeQuery,
  listChangeQueries,
  needsInvestigation,
  REREAD_MS,
  StageFacts,
  toInstant,
  toMillis,
  ChangeReading,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { stageFacts } from '../findings/collectFacts';

/**
 * Decides whether the backend must read the changes of a stage, and whether the
 * stored reading is still needed.
 */
export function planChangeReading(facts: StageFacts, now: Date) {
  const { changeReading: stored } = facts;
  const failures = listFailures(facts);
  if (!needsInvestigation(facts, failures, now)) {
    return { reading: failures.length > 0 ? stored : undefined, isDue: false };
  }
  const isUnread = listChangeQueries(facts, failures).some(
    ({ key }) => !Object.hasOwn(stored?.details ?? {}, key),
  );
  const retryAt = stored?.error ? toMillis(stored.readAt) + REREAD_MS : 0;
  const isDue = isUnread && retryAt <= now.getTime();
  // Also wakes the pipeline in case the replica that reads it stops.
  const recheckAt = isDue ? now.getTime() + REREAD_MS : retryAt;
  return {
    reading: stored,
    isDue,
    recheckAt: isUnread ? toInstant(recheckAt) : undefined,
  };
}

/** Lists the changes that belong into the reading of a stage. */
export function listChangesToRead(
  snapshot: PipelineSnapshot,
  stage: Stage,
): ChangeQuery[] {
  const facts = stageFacts(snapshot, stage);
  return listChangeQueries(facts, listFailures(facts));
}

export function withChangeReading<S extends PipelineSnapshot>(
  snapshot: S,
  reading: ChangeReading,
): S {
  const { changeReadings = [] } = snapshot;
  const others = changeReadings.filter(it => it.stage !== reading.stage);
  return { ...snapshot, changeReadings: [...others, reading] };
}

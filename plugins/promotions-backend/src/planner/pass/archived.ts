import {
  toInstant,
  toMillis,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { noChanges } from './changes';
import { planMergeBlocks } from './mergeBlocks';
import { Pass, planPass } from './planPass';

/** How long the work of an archived pipeline waits for it to be renamed or restored. */
const WAIT_MS = 15 * 60_000;

/** The pass of an archived pipeline: its work waits, and then ends as if every stage was removed. */
export function planArchived<S extends PipelineSnapshot>(options: {
  snapshot: S;
  now: Date;
  newId: () => string;
}): Pass<S> {
  const { snapshot, now } = options;
  const { pipeline, archivedAt } = snapshot;
  const dueAt = toMillis(archivedAt!) + WAIT_MS;
  const idle = { waits: [], asks: [], questions: [], restsUntil: undefined };
  if (now.getTime() < dueAt) {
    return {
      ...idle,
      changes: noChanges(),
      snapshot: planMergeBlocks(snapshot, now).snapshot,
      wakeAt: toInstant(dueAt),
    };
  }
  const pass = planPass({
    ...options,
    snapshot: { ...snapshot, pipeline: { ...pipeline, stages: [] } },
  });
  return {
    ...pass,
    ...idle,
    snapshot: { ...pass.snapshot, pipeline },
    wakeAt: null,
  };
}

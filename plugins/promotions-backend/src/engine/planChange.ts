import {
  withRequestsBound,
  withRejectionsBound,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ulid } from 'ulid';
import { Pass, planPass } from '../planner/pass/planPass';
import { planArchived } from '../planner/pass/archived';
import { changesBetween } from '../database/snapshots/difference';
import { PipelineChanges } from '../database/Store';
import { EngineSnapshot } from './administration/rules';
import { readReleasesFor } from './earlierReleases';
import { withLandings } from './landings';
import { listRequestOutcomes } from './requestOutcomes';
import { withRetriesRechecked, withRetryRefused } from './retryPlans';
import { startedWork } from './startedWork';
import { PipelineAccess } from './PipelineAccess';

/** The outcome of a `decide` function. */
export interface PipelineEdit<T> {
  /** The desired snapshot. Defaults to no change. */
  next?: EngineSnapshot;
  /** Returned to the caller. */
  result: T;
  /** Replaces `result`, given the snapshot after the pass. If it throws, nothing is written. */
  complete?(after: EngineSnapshot): T;
}

export type Decide<T> = (
  snapshot: EngineSnapshot,
  now: Date,
) => PipelineEdit<T> | Promise<PipelineEdit<T>>;

/** Computes a change and its consequences, without writing them. */
export async function planChange<T>(
  access: PipelineAccess,
  before: EngineSnapshot,
  decide: Decide<T>,
  { deferStarts = false } = {},
) {
  const landed = await withLandings(access, before);
  // Take the time after the read, which may have waited for the catalog, so
  // that nothing that expired meanwhile counts.
  const now = access.now();
  const bound = withRejectionsBound(landed);
  const change = await decide(bound, now);
  const { next = bound } = change;
  const pass = next.archivedAt
    ? planArchived({ snapshot: next, now, newId: ulid })
    : await planWithRetries(access, before, next, { now, deferStarts });
  const planned = { ...pass.snapshot, waits: pass.waits };
  const after = withRequestsBound(planned);
  const result = change.complete ? change.complete(after) : change.result;
  const { notifications = [], resolutions = [] } = pass;
  const outcomes = listRequestOutcomes(before, after, now);
  const changes: PipelineChanges = {
    ...changesBetween(before, after),
    ...(notifications.length > 0 && { notifications }),
    ...(resolutions.length > 0 && { resolutions }),
    ...(outcomes.length > 0 && { outcomes }),
  };
  const started = startedWork(after, changes);
  const isEdited = next !== before;
  return { before, after, now, isEdited, pass, changes, started, result };
}

type PassOptions = { now: Date; deferStarts: boolean };

/**
 * Plans a pass. If it would start a retry that is no longer allowed, aborts
 * that retry and plans the pass again.
 */
async function planWithRetries(
  access: PipelineAccess,
  before: EngineSnapshot,
  snapshot: EngineSnapshot,
  options: PassOptions,
): Promise<Pass<EngineSnapshot>> {
  const pass = await planWithReleases(access, snapshot, options);
  const { next, refused } = await withRetriesRechecked(
    access,
    before,
    pass.snapshot,
    options.now,
  );
  return refused
    ? planWithRetries(
        access,
        before,
        withRetryRefused(snapshot, refused, options.now),
        options,
      )
    : { ...pass, snapshot: next };
}

/**
 * Plans a pass. If it rolls an environment back, plans it again with the
 * earlier releases, whose plans are too large to read for every pass.
 */
async function planWithReleases(
  access: PipelineAccess,
  snapshot: EngineSnapshot,
  options: PassOptions,
): Promise<Pass<EngineSnapshot>> {
  const pass = await planWithFreeAliases(access, snapshot, options);
  const releases = await readReleasesFor(access.store, pass.changes);
  return releases
    ? planWithFreeAliases(access, { ...snapshot, releases }, options)
    : pass;
}

/**
 * Plans a pass, retrying until the aliases of freight created from events are
 * unused. Only the store knows the aliases of freight that is too old for the
 * snapshot.
 */
async function planWithFreeAliases(
  { store }: PipelineAccess,
  snapshot: EngineSnapshot,
  options: PassOptions,
): Promise<Pass<EngineSnapshot>> {
  const takenAliases = new Set<string>();
  for (;;) {
    const pass = planPass({ ...options, snapshot, newId: ulid, takenAliases });
    const aliases = pass.changes.freightCreated.map(({ alias }) => alias);
    if (aliases.length === 0) {
      return pass;
    }
    const before = takenAliases.size;
    const { pipelineId } = snapshot;
    const taken = await store.takenFreightNames(pipelineId, aliases);
    taken.forEach(name => takenAliases.add(name));
    if (takenAliases.size === before) {
      return pass;
    }
  }
}

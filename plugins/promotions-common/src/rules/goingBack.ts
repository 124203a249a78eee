import { own } from '../lib/own';
import {
  Freight,
  FreightWithStatus,
  HeldVersions,
  PipelineSnapshot,
  Stage,
  StoredDesiredState,
} from '../model';
import { heldOrder, versionsInGit } from '../versions';
import { freightMadeAt } from '../versions/compare';
import { versionRankOf, rankOf } from '../versions/ranks';
import { snapshotIndex } from './lookup/SnapshotIndex';

/** What a stage has now: freight or a value, and the version fields if it comes from git. */
export type Arrived = HeldVersions &
  Partial<Pick<StoredDesiredState, 'fields' | 'error'>>;

/**
 * Says whether a stage has gone back from a version, whether a commit, a bot or a
 * change in the cluster has moved it.
 *
 * - `back`: it has a lower version that it ran before, that was built earlier, or that
 *   the pipeline does not have. The version that left counts as rolled back.
 * - `lower`: it has another lower version, such as a backported hotfix. That is no
 *   judgment, so nothing is marked, and policies only wait.
 *
 * @returns undefined if its version is the same, is higher, or has no order
 */
export function assessMove(
  snapshot: PipelineSnapshot,
  stage: Stage,
  left: Freight,
  arrived: Arrived,
): 'back' | 'lower' | undefined {
  const field = {
    path: '',
    key: [],
    value: arrived.value,
    origin: left.origin,
  };
  const held = { ...arrived, fields: arrived.fields ?? [field] };
  if (heldOrder(snapshot, stage, held, left) !== 'older') {
    return undefined;
  }
  const { freight: ids } = versionsInGit(snapshot, stage, held);
  const lower = snapshot.freight.find(
    ({ id, origin }) => origin === left.origin && ids.includes(id),
  );
  return !lower ||
    hasRunIn(snapshot, stage.name, lower) ||
    wasBuiltEarlier(lower, left)
    ? 'back'
    : 'lower';
}

/** Whether a stage has had the version, even if it never verified it. */
export function hasRunIn(
  snapshot: PipelineSnapshot,
  stage: string,
  { id, status }: FreightWithStatus,
): boolean {
  const index = snapshotIndex(snapshot);
  return (
    own({ ...status.baselineOf, ...status.verifiedIn }, stage) !== undefined ||
    index.newestRun(stage, id) !== undefined ||
    // The snapshot omits a run that was replaced before its verification ended.
    index
      .promotions(stage)
      .some(
        ({ phase, freight }) => phase === 'Succeeded' && freight.includes(id),
      )
  );
}

/**
 * Whether the lower version was built before the one that left. Versions without a number, such
 * as commit hashes, are ordered by time, so for them this is always true.
 */
function wasBuiltEarlier(lower: Freight, left: Freight): boolean {
  return (
    !lower.artifacts.some(it => rankOf(it) ?? versionRankOf(it)) ||
    freightMadeAt(lower) < freightMadeAt(left)
  );
}

import {
  isUnfinished,
  hasFreight,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import {
  Cache,
  estimateBytes,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { toSummary } from '../pipelines/pipelines';
import { readBatch } from '../sql/batchedReads';
import { toLocks } from '../gates/locks';
import { toOptionalIso } from '../sql/rows';
import {
  DeclaredRow,
  readDecisionRows,
  readSnapshot,
  SnapshotOptions,
} from './snapshot';
import {
  dependsOnOtherPipelines,
  dependenciesOf,
  selectGateLocks,
} from './snapshotDependencies';
import { selectActiveSteps, toActiveSteps } from './activeSteps';
import { StoredSnapshot } from '../types';
import { TABLES } from '../tables';
import { selectTasks, toTasks } from '../stageRuns/tasks';

/** Estimated memory of one fact about a stage or freight. */
const FACT_BYTES = 400;

interface CacheEntry {
  /** See `versionOf`. */
  version: string;
  snapshot: StoredSnapshot;
}

/**
 * Read-only cache of pipeline snapshots, keyed by revision. Most decision
 * inputs, including the applicable policies, freezes and environments, change
 * only with the pipeline's revision, and are read far more often than they
 * change.
 *
 * Data that can change without a new revision is always reread: tasks, active
 * steps, condition expiry and the state of other pipelines. Events and external
 * revisions may be stale; only passes need them, and passes bypass the cache.
 * Archiving removes nothing that decisions read.
 */
export class SnapshotCache {
  /** Keyed by pipeline ID. */
  readonly #entries = new Cache<CacheEntry>();

  /**
   * Returns the cached snapshot if a single statement can confirm that it is
   * current. Otherwise the caller must use `read` in a transaction.
   */
  async find(
    knex: Knex,
    id: string,
    options: SnapshotOptions,
  ): Promise<StoredSnapshot | undefined> {
    const entries = this.#entries.get(id);
    if (
      !entries ||
      hasRunningWork(entries.snapshot) ||
      mayBeExtended(entries.snapshot) ||
      dependsOnOtherPipelines({ ...entries.snapshot, ...options })
    ) {
      return undefined;
    }
    const [row] = await readDecisionRows(knex, [id]);
    // Another caller may have cached a newer snapshot in the meantime.
    return row && this.#entries.get(id) === entries
      ? this.#lookup(row, options)
      : undefined;
  }

  async read(
    tx: Knex,
    id: string,
    options: SnapshotOptions,
  ): Promise<StoredSnapshot | undefined> {
    const [row] = await readDecisionRows(tx, [id]);
    if (!row) {
      return undefined;
    }
    const lookup = this.#lookup(row, options);
    if (lookup) {
      return { ...lookup, ...(await readVolatile(tx, lookup, options)) };
    }
    const snapshot = await readSnapshot(tx, row, options);
    this.#entries.delete(id);
    // Policy changes do not increment the revision of an archived pipeline.
    if (snapshot.summary.state !== 'Archived') {
      this.#store(id, versionOf(row, options), snapshot);
    }
    return snapshot;
  }

  #lookup(
    row: DeclaredRow,
    options: SnapshotOptions,
  ): StoredSnapshot | undefined {
    const lookup = this.#entries.get(row.id);
    if (
      lookup?.version !== versionOf(row, options) ||
      !isEnough(lookup.snapshot, options)
    ) {
      return undefined;
    }
    return {
      ...lookup.snapshot,
      summary: toSummary(row),
      wakeAt: toOptionalIso(row.wake_at) ?? null,
    };
  }

  #store(id: string, version: string, snapshot: StoredSnapshot) {
    // Freeze the lists, so that modifying a shared snapshot throws.
    const lists = Object.values(snapshot).filter(Array.isArray);
    lists.forEach(list => Object.freeze(list));
    const size =
      factsOf(snapshot, lists) * FACT_BYTES + estimateBytes(snapshot.pipeline);
    this.#entries.set(id, { version, snapshot }, size);
  }
}

/**
 * Includes the update time, because a restored database may repeat a revision,
 * and a repeated report changes only that.
 */
function versionOf(
  { revision, updated_at: updatedAt }: DeclaredRow,
  { freightLimit }: SnapshotOptions,
): string {
  return [revision, updatedAt, freightLimit].join(' ');
}

/** Whether the snapshot has the requested freight. */
function isEnough(snapshot: StoredSnapshot, options: SnapshotOptions): boolean {
  return snapshot.gaps
    ? options.partial === true && hasFreight(snapshot, options)
    : snapshot.isWhole || !options.freight?.length;
}

/** Estimates the size. Each freight can have a status in every stage. */
function factsOf({ freight, pipeline }: StoredSnapshot, lists: unknown[][]) {
  return lists.reduce(
    (sum, list) => sum + list.length,
    freight.length * pipeline.stages.length,
  );
}

/** Workers change running work without a new revision. */
function hasRunningWork({ promotions, tasks }: StoredSnapshot): boolean {
  return (
    promotions.some(({ phase }) => phase === 'Running') ||
    tasks.some(isUnfinished)
  );
}

/** A condition's expiry can be extended without a new revision. */
function mayBeExtended({ conditions }: StoredSnapshot): boolean {
  return conditions.some(({ expiresAt }) => expiresAt !== undefined);
}

/** Reads the data that can change without a new revision. */
async function readVolatile(
  tx: Knex,
  lookup: StoredSnapshot,
  options: SnapshotOptions,
): Promise<
  Pick<
    StoredSnapshot,
    'tasks' | 'activeSteps' | 'asking' | 'conditions' | 'locks' | 'dependencies'
  >
> {
  const { pipelineId } = lookup;
  const { conditions } = TABLES;
  const inputs = { ...lookup, ...options };
  const rows = await readBatch(tx, {
    tasks: selectTasks(tx, pipelineId),
    ...selectActiveSteps(tx, pipelineId),
    conditions: conditions.of(tx, pipelineId),
    locks: selectGateLocks(tx, pipelineId, inputs),
  });
  return {
    tasks: toTasks(rows.tasks),
    ...toActiveSteps(rows),
    conditions: conditions.fromRows(rows.conditions),
    locks: toLocks(rows.locks),
    dependencies: await dependenciesOf(tx, inputs),
  };
}

import { isUnfinished } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { LRUCache } from 'lru-cache';
import { toSummary } from '../pipelines/pipelines';
import { readTogether } from '../sql/batchedReads';
import { toLocks } from '../gates/locks';
import { toOptionalIso } from '../sql/rows';
import {
  DeclaredRow,
  partsOfAsking,
  readDecidedRow,
  readSnapshot,
  SnapshotOptions,
} from './snapshot';
import {
  asksOthers,
  dependenciesOf,
  partOfAskedLocks,
} from './snapshotDependencies';
import { toAsking } from '../promotions/steps';
import { StoredSnapshot } from '../types';
import { TABLES } from '../tables';
import { partOfTasks, toTasks } from '../stageRuns/tasks';

/** Facts about stages and freight that are kept, of all pipelines together. */
const MAX_FACTS = 200_000;

interface Kept {
  /** What the snapshot was read at. */
  version: string;
  snapshot: StoredSnapshot;
}

/**
 * Snapshots for who only looks. Most of what decisions are made of changes only
 * together with the revision of the pipeline, policies, freezes and
 * environments that are meant for it among that; and people look at it far more
 * often. It is read again, and made ready for decisions, only when the revision
 * is another.
 *
 * What changes without it is always read: tasks, steps that ask people, how long
 * conditions hold, and what other pipelines do. Events, and what steps left
 * outside, are of interest to passes alone, which have everything read. The
 * archive takes only what no decision looks at.
 *
 * @internal
 */
export class KeptSnapshots {
  /** By pipeline id. */
  readonly #kept = new LRUCache<string, Kept>({ maxSize: MAX_FACTS });

  /**
   * What is kept, where one statement tells that it is as it was; else there is
   * more to read, of one instant.
   */
  async find(
    knex: Knex,
    id: string,
    options: SnapshotOptions,
  ): Promise<StoredSnapshot | undefined> {
    const kept = this.#kept.get(id);
    if (
      !kept ||
      isUnderWay(kept.snapshot) ||
      mayBeExtended(kept.snapshot) ||
      asksOthers({ ...kept.snapshot, ...options })
    ) {
      return undefined;
    }
    const row = await readDecidedRow(knex, id);
    // Somebody else may have read a newer one meanwhile.
    return row && this.#kept.get(id) === kept
      ? this.#known(row, options)
      : undefined;
  }

  async read(
    tx: Knex,
    id: string,
    options: SnapshotOptions,
  ): Promise<StoredSnapshot | undefined> {
    const row = await readDecidedRow(tx, id);
    if (!row) {
      return undefined;
    }
    const known = this.#known(row, options);
    if (known) {
      return { ...known, ...(await readChanging(tx, known, options)) };
    }
    const snapshot = await readSnapshot(tx, row, options);
    this.#kept.delete(id);
    // Of a larger one it depends on events which freight is in it; and who
    // changes a policy passes over what is archived.
    if (snapshot.isWhole && snapshot.summary.state !== 'Archived') {
      this.#keep(id, versionOf(row, options), snapshot);
    }
    return snapshot;
  }

  #known(
    row: DeclaredRow,
    options: SnapshotOptions,
  ): StoredSnapshot | undefined {
    const known = this.#kept.get(row.id);
    if (known?.version !== versionOf(row, options)) {
      return undefined;
    }
    return {
      ...known.snapshot,
      summary: toSummary(row),
      wakeAt: toOptionalIso(row.wake_at) ?? null,
    };
  }

  #keep(id: string, version: string, snapshot: StoredSnapshot) {
    // Who would change what others are shown, fails.
    const lists = Object.values(snapshot).filter(Array.isArray);
    lists.forEach(list => Object.freeze(list));
    const size = Math.max(1, factsOf(snapshot, lists));
    this.#kept.set(id, { version, snapshot }, { size });
  }
}

/** A database that is put back to an earlier state may repeat a revision. */
function versionOf(
  { revision, updated_at: updatedAt }: DeclaredRow,
  { freightLimit }: SnapshotOptions,
): string {
  return [revision, updatedAt, freightLimit].join(' ');
}

/** Freight has something of every stage that it went through. */
function factsOf({ freight, pipeline }: StoredSnapshot, lists: unknown[][]) {
  return lists.reduce(
    (sum, list) => sum + list.length,
    freight.length * pipeline.stages.length,
  );
}

/** Workers change what is under way. What has ended stays as it is. */
function isUnderWay({ promotions, tasks }: StoredSnapshot): boolean {
  return (
    promotions.some(({ phase }) => phase === 'Running') ||
    tasks.some(isUnfinished)
  );
}

/** What is observed again as it was holds longer, and changes nothing else. */
function mayBeExtended({ conditions }: StoredSnapshot): boolean {
  return conditions.some(({ expiresAt }) => expiresAt !== undefined);
}

/** What may be another without another revision. */
async function readChanging(
  tx: Knex,
  known: StoredSnapshot,
  options: SnapshotOptions,
): Promise<
  Pick<
    StoredSnapshot,
    'tasks' | 'asking' | 'conditions' | 'locks' | 'dependencies'
  >
> {
  const { pipelineId } = known;
  const { conditions } = TABLES;
  const asked = { ...known, ...options };
  const rows = await readTogether(tx, {
    tasks: partOfTasks(tx, pipelineId),
    ...partsOfAsking(tx, pipelineId),
    conditions: conditions.of(tx, pipelineId),
    locks: partOfAskedLocks(tx, pipelineId, asked),
  });
  return {
    tasks: toTasks(rows.tasks),
    asking: [
      ...toAsking('promotion', rows.askingPromotions),
      ...toAsking('task', rows.askingTasks),
    ],
    conditions: conditions.fromRows(rows.conditions),
    locks: toLocks(rows.locks),
    dependencies: await dependenciesOf(tx, asked),
  };
}

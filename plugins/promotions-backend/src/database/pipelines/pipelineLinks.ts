import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { markDue } from '../scheduling/due';
import { wakeNoLaterThan } from '../scheduling/passes';
import { PipelineChanges } from '../types';
import { WaitRow } from '../gates/waits';
import { PipelineRow } from '../tables/pipelines';
import { serialize } from '../sql/advisoryLocks';

/*
 * Pipelines are linked by locks and by dependencies between entities. To
 * prevent lost wake-ups, the transaction that records a wait and the one that
 * ends it are serialized:
 *
 * - If the waiter commits first, the other transaction finds its row and wakes
 *   it.
 * - If the other commits first, the waiter sees the change when it
 *   re-evaluates, which it does after every new wait.
 *
 * Pipeline rows are locked afterwards, in ID order, to avoid deadlocks.
 */

/** The link for policies and freezes. */
const RULES_LINK = 'rules';

/**
 * Finds the pipelines that the changes wake, and blocks new waits on the same
 * links until the transaction ends.
 *
 * @returns IDs of the pipelines to wake, possibly including this one
 */
export async function lockLinks(
  tx: Knex,
  pipelineId: string,
  { locks = [], waits = [], moved }: PipelineChanges,
): Promise<string[]> {
  const released = locks.flatMap(({ before }) => before?.lock ?? []);
  const startedWaits = waits.flatMap(({ after }) =>
    after && after.kind !== 'approval' ? after : [],
  );
  await serialize(tx, {
    shared: startedWaits.map(({ kind, key }) =>
      kind === 'lock' ? lockLink(key) : entityLink(entityOf(key)),
    ),
    exclusive: [
      ...released.map(lockLink),
      ...(moved ? [entityLink(moved.entityRef)] : []),
    ],
  });
  const keys = moved?.stages.map(stage => `${moved.entityRef}/${stage}`) ?? [];
  const woken = [
    ...(await waitingFor(tx, 'lock', released)),
    ...(await waitingFor(tx, 'dependency', keys)),
  ];
  if (woken.length > 0) {
    await lockPipelines(tx, [...woken, pipelineId]);
  }
  return [...new Set(woken)];
}

/**
 * For adding, changing or archiving an entity's pipelines. Finds their
 * dependents, and blocks new dependency waits until the transaction ends. Call
 * before locking any row.
 *
 * @returns IDs of the pipelines to wake
 */
export async function lockEntityLinks(
  tx: Knex,
  ...entityRefs: string[]
): Promise<string[]> {
  await serialize(tx, {
    shared: [RULES_LINK],
    exclusive: entityRefs.map(entityLink),
  });
  const rows = await tx<WaitRow>('waits')
    .where({ kind: 'dependency' })
    .where(any => {
      for (const entityRef of entityRefs) {
        // '0' is the character after '/'.
        any
          .orWhere('wait_key', '>', `${entityRef}/`)
          .andWhere('wait_key', '<', `${entityRef}0`);
      }
    })
    .distinct('pipeline_id');
  return rows.map(row => row.pipeline_id);
}

/**
 * For changing policies or freezes. Blocks pipelines from being added or
 * changed until the transaction ends, so that none misses the new rule. Call
 * before locking any row.
 */
export async function lockRuleLinks(tx: Knex): Promise<void> {
  await serialize(tx, { shared: [], exclusive: [RULES_LINK] });
}

/**
 * Makes pipelines due immediately. Also increments their revisions, so that
 * decisions based on earlier reads are rejected and re-evaluated.
 *
 * @param ids - defaults to all pipelines
 */
export async function wakePipelines(
  tx: Knex,
  now: Date,
  ids?: string[],
): Promise<void> {
  if (ids?.length === 0) {
    return;
  }
  const rows = await lockPipelines(tx, ids);
  const update = tx<PipelineRow>('pipelines')
    .whereNull('archived_at')
    .whereNotNull('document');
  if (ids) {
    update.where(keyIn(tx, 'id', rows));
  }
  const woken = await update
    .update({
      revision: tx.raw('revision + 1'),
      wake_at: wakeNoLaterThan(tx, now),
    })
    .returning<Array<{ id: string }>>('id');
  markDue(
    tx,
    woken.map(({ id }) => ({ kind: 'pipeline', id })),
  );
}

/**
 * Wakes the pipelines that have a release in progress without a known problem.
 * Its deadline may have been planned with another configuration.
 */
export async function wakeReleasesInProgress(tx: Knex, now: Date) {
  const rows = await tx('promotions')
    .whereRaw("phase = 'Running' and problem is null")
    .select('pipeline_id')
    .union(
      tx('stage_runs')
        .whereRaw("state = 'Progressing' and problem is null")
        .select('pipeline_id'),
    );
  await wakePipelines(
    tx,
    now,
    rows.map(row => row.pipeline_id),
  );
}

async function waitingFor(
  tx: Knex,
  kind: WaitRow['kind'],
  keys: string[],
): Promise<string[]> {
  if (keys.length === 0) {
    return [];
  }
  const rows = await tx<WaitRow>('waits')
    .where({ kind })
    .where(keyIn(tx, 'wait_key', keys))
    .distinct('pipeline_id');
  return rows.map(row => row.pipeline_id);
}

/** Locks pipeline rows in ID order, to avoid deadlocks. */
export async function lockPipelines(
  tx: Knex,
  ids: string[] | undefined,
): Promise<string[]> {
  const query = tx<PipelineRow>('pipelines')
    .orderBy('id')
    // Still allows inserting rows that reference these pipelines.
    .forNoKeyUpdate()
    .select('id');
  if (ids) {
    query.where(keyIn(tx, 'id', ids));
  }
  const rows = await query;
  return rows.map(({ id }) => id);
}

function lockLink(lock: string): string {
  return `lock:${lock}`;
}

function entityLink(entityRef: string): string {
  return `entity:${entityRef}`;
}

/** Extracts the entity from a dependency key. Stage names contain no slash. */
function entityOf(key: string): string {
  return key.slice(0, key.lastIndexOf('/'));
}

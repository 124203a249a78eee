import { Knex } from 'knex';
import { createHash } from 'node:crypto';
import { isPostgres, keyIn } from '../sql/dialect';
import { markDue } from '../scheduling/due';
import { PipelineRow } from './pipelines';
import { PipelineChanges } from '../types';
import { WaitRow } from '../gates/waits';

/*
 * What links pipelines: locks, and dependencies between entities. Who
 * waits and who ends the waiting must not miss each other. So whoever writes
 * that it waits, and whoever wakes those who wait, come one after the other:
 *
 * - the waiting one first: the other finds its row, and wakes it;
 * - the other one first: what it did is there when the waiting one, which has
 *   looked before, looks again, as it does after every new wait.
 *
 * Rows of pipelines are locked after that, and in the order of their ids, so
 * that nobody waits for one another.
 */

/** Of policies and freezes. */
const RULES_LINK = 'rules';

/**
 * Finds out whom the changes wake, and keeps others from beginning to wait
 * for the same until this transaction is over.
 *
 * @returns ids of the pipelines that are to look again, maybe this one too
 * @internal
 */
export async function lockLinks(
  tx: Knex,
  pipelineId: string,
  { locks = [], waits = [], moved }: PipelineChanges,
): Promise<string[]> {
  const released = locks.flatMap(({ before }) => before?.lock ?? []);
  const begun = waits.flatMap(({ after }) =>
    after && after.kind !== 'approval' ? after : [],
  );
  await serialize(tx, {
    shared: begun.map(({ kind, key }) =>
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
 * The pipelines of an entity come, change or go. Finds out who depends on
 * them, and keeps others from beginning to until this transaction is over. To
 * be called before any row is locked.
 *
 * @returns ids of the pipelines that are to look again
 * @internal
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
        // '0' is what comes after '/'.
        any
          .orWhere('wait_key', '>', `${entityRef}/`)
          .andWhere('wait_key', '<', `${entityRef}0`);
      }
    })
    .distinct('pipeline_id');
  return rows.map(row => row.pipeline_id);
}

/**
 * Keeps pipelines from coming and changing until this transaction is over,
 * which changes policies or freezes and wakes whom they are meant for: one
 * that comes or changes later is looked at then. To be called before any row
 * is locked.
 *
 * @internal
 */
export async function lockRuleLinks(tx: Knex): Promise<void> {
  await serialize(tx, { shared: [], exclusive: [RULES_LINK] });
}

/**
 * Keeps others from doing the same until this transaction is over. To be
 * called before any row is locked.
 *
 * @internal
 */
export async function oneAtATime(tx: Knex, what: string): Promise<void> {
  await serialize(tx, { shared: [], exclusive: [what] });
}

/**
 * Makes pipelines due at once. What somebody has decided from before is not
 * written any more, since the revision is another: it is decided again.
 *
 * @param ids - left out: all
 * @internal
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
      wake_at: tx.raw(
        'case when wake_at < cast(? as bigint) then wake_at else cast(? as bigint) end',
        [now.getTime(), now.getTime()],
      ),
    })
    .returning<Array<{ id: string }>>('id');
  markDue(
    tx,
    woken.map(({ id }) => ({ kind: 'pipeline', id })),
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

/** In the order of their ids, whoever locks them. @internal */
export async function lockPipelines(
  tx: Knex,
  ids: string[] | undefined,
): Promise<string[]> {
  const query = tx<PipelineRow>('pipelines')
    .orderBy('id')
    // Rows that refer to them can be added meanwhile.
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

/** Of the key of a dependency: names of stages have no slash. */
function entityOf(key: string): string {
  return key.slice(0, key.lastIndexOf('/'));
}

/**
 * Waits until no other transaction has one of the links exclusively, or for the
 * exclusive ones in any way. They are held until this one is over, and taken
 * in one order by all. SQLite has one transaction at a time.
 */
async function serialize(
  tx: Knex,
  links: { shared: string[]; exclusive: string[] },
): Promise<void> {
  if (!isPostgres(tx)) {
    return;
  }
  const functions = new Map<bigint, string>();
  for (const link of links.shared) {
    functions.set(numberOf(link), 'pg_advisory_xact_lock_shared');
  }
  for (const link of links.exclusive) {
    functions.set(numberOf(link), 'pg_advisory_xact_lock');
  }
  const ordered = [...functions].sort(([a], [b]) => (a < b ? -1 : 1));
  for (const [number, name] of ordered) {
    await tx.raw(`select ${name}(?)`, [String(number)]);
  }
}

/** Advisory locks are numbers, of all that uses the database. */
function numberOf(link: string): bigint {
  return createHash('sha256')
    .update(`promotions:${link}`)
    .digest()
    .readBigInt64BE();
}

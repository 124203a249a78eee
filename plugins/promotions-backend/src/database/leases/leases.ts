import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  PromotionPlan,
  TaskPlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { markDue } from '../scheduling/due';
import { withUrgency } from '../scheduling/urgency';
import { fromJson, Millis, toIso, toMillis } from '../sql/rows';
import {
  readSteps,
  runningSteps,
  upsertSteps,
  wakeStepsOf,
} from '../steps/steps';
import { PipelineChanges, WorkLease, WorkRef } from '../types';
import { promotions } from '../tables/promotions';
import { Row } from '../tables/Table';
import { tasks } from '../tables/tasks';
import { TASK_IS_OPEN } from '../stageRuns/tasks';
import { leaseClock, leaseTime } from './leaseClock';
import { leaseLost } from '../types/work';

/*
 * The predicates are literals, so that the planner can use the partial indexes.
 */
export const WORK = {
  promotion: { table: 'promotions', isOpen: "phase = 'Running'" },
  task: { table: 'tasks', isOpen: TASK_IS_OPEN },
} as const;

const KINDS = ['promotion', 'task'] as const;

/** The columns that promotions and tasks have in common. */
interface LeaseColumns {
  id: string;
  fence: number;
  wake_at: Millis | null;
  lease_worker: string | null;
  lease_until: Millis | null;
  abort_requested_by: string | null;
}

/**
 * Returns the running promotions and open tasks that have no active lease and
 * whose `wakeAt` has passed, longest waiting first.
 */
export async function claimableWork(
  tx: Knex,
  now: Date,
  limit: number,
): Promise<WorkRef[]> {
  const found: Array<WorkRef & { since: number }> = [];
  for (const kind of KINDS) {
    const { table, isOpen } = WORK[kind];
    const rows = await tx(table)
      .whereRaw(isOpen)
      .where(query =>
        query.whereNull('wake_at').orWhere('wake_at', '<=', now.getTime()),
      )
      .where(leaseExpired(tx, now))
      .orderByRaw('coalesce(wake_at, 0), id')
      .limit(limit)
      .select<Array<Pick<LeaseColumns, 'id' | 'wake_at'>>>('id', 'wake_at');
    found.push(
      ...rows.map(({ id, wake_at: since }) => ({
        kind,
        id,
        since: Number(since ?? 0),
      })),
    );
  }
  const due = found
    .sort((a, b) => a.since - b.since || (a.id < b.id ? -1 : 1))
    .slice(0, limit)
    .map(({ kind, id }) => ({ kind, id }));
  return withUrgency(tx, due);
}

/** Returns the next time at which waiting work becomes due. */
export async function nextWorkAt(
  tx: Knex,
  after: Date,
): Promise<string | undefined> {
  const instants: number[] = [];
  for (const kind of KINDS) {
    const { table, isOpen } = WORK[kind];
    const row = await tx(table)
      .whereRaw(isOpen)
      .where('wake_at', '>', after.getTime())
      .orderBy('wake_at')
      .first<{ wake_at: Millis } | undefined>('wake_at');
    if (row) {
      instants.push(Number(row.wake_at));
    }
  }
  return instants.length > 0 ? toIso(Math.min(...instants)) : undefined;
}

export function leaseExpired(tx: Knex, now: Date) {
  return (query: Knex.QueryBuilder) =>
    query
      .whereNull('lease_until')
      .orWhere('lease_until', '<', leaseClock(tx, now));
}

/**
 * Acquires a lease for `leaseMs`, increments the fence, and starts a pending
 * task. Returns undefined if the work is leased or no longer open.
 *
 * A single conditional write ensures that only one concurrent caller wins. On
 * PostgreSQL, leases use the database clock instead of `now`.
 */
export async function claimWork(
  tx: Knex,
  work: WorkRef,
  worker: string,
  now: Date,
  leaseMs: number,
): Promise<WorkLease | undefined> {
  const { table, isOpen } = WORK[work.kind];
  const [claimed] = await tx(table)
    .where({ id: work.id })
    .whereRaw(isOpen)
    .where(leaseExpired(tx, now))
    .update({
      lease_worker: worker,
      lease_until: leaseTime(tx, now, leaseMs),
      fence: tx.raw('fence + 1'),
      // Cleared, so that `releaseWork` can detect a wake-up during the lease.
      wake_at: null,
      ...(work.kind === 'task' && {
        state: 'Progressing',
        started_at: tx.raw('coalesce(started_at, ?)', [now.getTime()]),
      }),
    })
    .returning('*');
  if (!claimed) {
    return undefined;
  }
  const steps = await readSteps(tx, work);
  return work.kind === 'promotion'
    ? toPromotionLease(claimed, steps)
    : toTaskLease(tx, claimed, steps);
}

type LeasedRow = Row & { plan: string; fence: number };

function toPromotionLease(row: LeasedRow, steps: StepRecord[]): WorkLease {
  return {
    kind: 'promotion',
    promotion: promotions.fromRow(row),
    plan: fromJson<PromotionPlan>(row.plan),
    steps,
    fence: row.fence,
  };
}

async function toTaskLease(
  tx: Knex,
  row: LeasedRow & { pipeline_id: string },
  steps: StepRecord[],
): Promise<WorkLease> {
  const task = tasks.fromRow(row);
  const promotionRow =
    task.promotionId === undefined
      ? undefined
      : await tx(promotions.name)
          .where({ id: task.promotionId })
          .first([...promotions.columns]);
  return {
    kind: 'task',
    task,
    pipelineId: row.pipeline_id,
    plan: fromJson<TaskPlan>(row.plan),
    ...(promotionRow && { promotion: promotions.fromRow(promotionRow) }),
    steps,
    fence: row.fence,
  };
}

/**
 * The heartbeat. Also extends an expired lease that no other worker has
 * claimed.
 *
 * @throws LeaseLostError if the work was taken over or has finished
 */
export async function extendLease(
  tx: Knex,
  work: WorkRef,
  fence: number,
  now: Date,
  leaseMs: number,
): Promise<{ abortRequested: boolean }> {
  const [extended] = await leasedWork(tx, work, fence)
    .update({ lease_until: leaseTime(tx, now, leaseMs) })
    .returning<Array<Pick<LeaseColumns, 'abort_requested_by'>>>(
      'abort_requested_by',
    );
  if (!extended) {
    throw leaseLost(work.id, work.kind);
  }
  return { abortRequested: extended.abort_requested_by !== null };
}

/**
 * Saves step states by index, atomically.
 *
 * @throws LeaseLostError if the work was taken over or has finished
 */
export async function saveSteps(
  tx: Knex,
  work: WorkRef,
  fence: number,
  steps: StepRecord[],
): Promise<void> {
  // Lock the row to prevent a takeover during the write.
  const leased = leasedWork(tx, work, fence).forUpdate();
  if (!(await upsertSteps(tx, work, steps, leased))) {
    throw leaseLost(work.id, work.kind);
  }
}

/**
 * Releases the lease. The work is claimable again at `wakeAt`, or immediately
 * if it was woken or an abort was requested during the lease.
 *
 * @param options - `isAborted` if the abort was requested before the lease
 * @throws LeaseLostError if the work was taken over or has finished
 */
export async function releaseWork(
  tx: Knex,
  work: WorkRef,
  fence: number,
  wakeAt: string,
  { isAborted = false } = {},
): Promise<void> {
  const noNewAbort = isAborted ? '' : 'abort_requested_by is null and';
  const [released] = await leasedWork(tx, work, fence)
    .update({
      lease_worker: null,
      lease_until: null,
      wake_at: tx.raw(
        `case when ${noNewAbort} wake_at is null then cast(? as bigint) end`,
        [toMillis(wakeAt)],
      ),
    })
    .returning<Array<Pick<LeaseColumns, 'wake_at'>>>('wake_at');
  if (!released) {
    throw leaseLost(work.id, work.kind);
  }
  if (released.wake_at === null) {
    await wakeStepsOf(tx, work);
    markDue(tx, [work]);
  }
}

/**
 * Value of `wake_at`: waiting work is claimable immediately, and leased work as
 * soon as it is released.
 */
const WOKEN = 0;

/** Makes the waiting steps of the work due now, or once more if it is leased. */
export async function wakeWork(tx: Knex, work: WorkRef): Promise<void> {
  const { table, isOpen } = WORK[work.kind];
  const open = tx(table).where({ id: work.id }).whereRaw(isOpen);
  if ((await open.update({ wake_at: WOKEN })) > 0) {
    await wakeStepsOf(tx, work);
    markDue(tx, [work]);
  }
}

/**
 * Wakes the waiting steps of the given kinds. Their work runs now, or once more
 * if it is leased. Locks the work before its steps, in the same order as
 * `saveSteps`.
 */
export async function wakeSteps(
  tx: Knex,
  pipelineId: string,
  uses: readonly string[],
): Promise<WorkRef[]> {
  const waiting = (kind: WorkRef['kind']) => {
    const { table, isOpen } = WORK[kind];
    return tx(table)
      .where({ pipeline_id: pipelineId })
      .whereRaw(isOpen)
      .whereExists(runningSteps(tx, kind, uses, table));
  };
  // Usually there are none, so check both tables in one query.
  const kinds: Array<{ kind: WorkRef['kind'] }> = await tx.union(
    KINDS.map(kind => waiting(kind).select(tx.raw(`'${kind}' as kind`))),
  );
  const woken: WorkRef[] = [];
  for (const kind of KINDS.filter(item => kinds.some(k => k.kind === item))) {
    const rows = await waiting(kind)
      .update({ wake_at: WOKEN })
      .returning<Array<{ id: string }>>('id');
    woken.push(...rows.map(({ id }) => ({ kind, id })));
  }
  for (const work of woken) {
    await wakeStepsOf(tx, work);
  }
  return woken;
}

/**
 * Verifies the lease and prevents a takeover until the transaction ends.
 *
 * @throws LeaseLostError
 */
export async function assertLeased(
  tx: Knex,
  { ref, fence }: NonNullable<PipelineChanges['holder']>,
): Promise<void> {
  const { table, isOpen } = WORK[ref.kind];
  const row = await tx(table)
    .where({ id: ref.id, fence })
    .whereRaw(isOpen)
    .forUpdate()
    .first('id');
  if (!row) {
    throw leaseLost(ref.id, ref.kind);
  }
}

/**
 * Selects work that is leased with this fence. Excludes released work, so that
 * a late heartbeat cannot block other workers.
 */
function leasedWork(tx: Knex, work: WorkRef, fence: number) {
  const { table, isOpen } = WORK[work.kind];
  return tx(table)
    .where({ id: work.id, fence })
    .whereNotNull('lease_worker')
    .whereRaw(isOpen);
}

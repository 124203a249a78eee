import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  PromotionPlan,
  TaskPlan,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { markDue } from '../scheduling/due';
import { leaseLost } from '../sql/errors';
import { fromJson, Millis, toIso, toMillis } from '../sql/rows';
import {
  readSteps,
  runningSteps,
  upsertSteps,
  wakeStepsOf,
} from '../promotions/steps';
import { PipelineChanges, WorkLease, WorkRef } from '../types';
import { promotions } from '../tables/promotions';
import { Row } from '../tables/Table';
import { tasks } from '../tables/tasks';
import { TASK_IS_OPEN } from '../stageRuns/tasks';
import { leaseClock, leaseTime } from './leaseClock';

/*
 * Literal, since a partial index is only used where the database can see that
 * its predicate holds.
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
 * Running promotions, and tasks that are Pending or Progressing, whose lease
 * is free or over and whose `wakeAt` has passed; who has waited longest comes
 * first.
 *
 * @internal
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
      .where(leaseIsOver(tx, now))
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
  return found
    .sort((a, b) => a.since - b.since || (a.id < b.id ? -1 : 1))
    .slice(0, limit)
    .map(({ kind, id }) => ({ kind, id }));
}

/** When the next of those that rest is to be worked on. @internal */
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

/** @internal */
export function leaseIsOver(tx: Knex, now: Date) {
  return (query: Knex.QueryBuilder) =>
    query
      .whereNull('lease_until')
      .orWhere('lease_until', '<', leaseClock(tx, now));
}

/**
 * Takes the lease for `leaseMs` and raises the fence; undefined when somebody
 * holds it, or there is nothing to run. Of several at once, one gets it. On
 * PostgreSQL, leases go by the clock of the database, not by `now`.
 *
 * One conditional write: of those who try at once, one wins. A task that was
 * pending has started by it.
 *
 * @internal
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
    .where(leaseIsOver(tx, now))
    .update({
      lease_worker: worker,
      lease_until: leaseTime(tx, now, leaseMs),
      fence: tx.raw('fence + 1'),
      // Until it is given back this tells whether it was woken meanwhile.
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
  const brought =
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
    ...(brought && { promotion: promotions.fromRow(brought) }),
    steps,
    fence: row.fence,
  };
}

/**
 * The heartbeat. Also extends a lease that is over but was not taken.
 *
 * @throws LeaseLostError when it was taken over, or the work ended
 *
 * @internal
 */
export async function extendLease(
  tx: Knex,
  work: WorkRef,
  fence: number,
  now: Date,
  leaseMs: number,
): Promise<{ abortRequested: boolean }> {
  const [extended] = await held(tx, work, fence)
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
 * Keeps the states of steps, by their indices: all of them or none.
 *
 * @throws LeaseLostError when it was taken over, or the work ended
 *
 * @internal
 */
export async function saveSteps(
  tx: Knex,
  work: WorkRef,
  fence: number,
  steps: StepRecord[],
): Promise<void> {
  // The row is locked, so that nobody takes over before they are written.
  const holder = held(tx, work, fence).forUpdate();
  if (!(await upsertSteps(tx, work, steps, holder))) {
    throw leaseLost(work.id, work.kind);
  }
}

/**
 * Gives the lease back; the work is claimable again at `wakeAt`, or at once
 * where somebody wants to abort it.
 *
 * Gives the lease back. Where an abort was asked for meanwhile, or something
 * happened that its step waits for, there is nothing to wait for.
 *
 * @throws LeaseLostError when it was taken over, or the work ended
 *
 * @internal
 */
export async function releaseWork(
  tx: Knex,
  work: WorkRef,
  fence: number,
  wakeAt: string,
): Promise<void> {
  const [released] = await held(tx, work, fence)
    .update({
      lease_worker: null,
      lease_until: null,
      wake_at: tx.raw(
        'case when abort_requested_by is null and wake_at is null then cast(? as bigint) end',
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

/** Work that rests is claimable at once; of what is held this is remembered. */
const WOKEN = 0;

/**
 * Steps of these kinds wait no longer: their work is to be looked at now, or
 * once more by who looks at it now. Work comes before its steps, as it does for
 * who saves a step.
 *
 * @internal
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
  // Mostly there are none, which is found out at once for both.
  const kinds: Array<{ kind: WorkRef['kind'] }> = await tx.union(
    KINDS.map(kind => waiting(kind).select(tx.raw(`'${kind}' as kind`))),
  );
  const woken: WorkRef[] = [];
  for (const kind of KINDS.filter(one => kinds.some(k => k.kind === one))) {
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
 * Nobody takes the work over until the transaction is done.
 *
 * @throws LeaseLostError
 * @internal
 */
export async function assertHeld(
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
 * By that fence, and not given back: an extension that is under way meanwhile
 * must not keep others from it.
 */
function held(tx: Knex, work: WorkRef, fence: number) {
  const { table, isOpen } = WORK[work.kind];
  return tx(table)
    .where({ id: work.id, fence })
    .whereNotNull('lease_worker')
    .whereRaw(isOpen);
}

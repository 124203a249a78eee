import {
  ConditionWatch,
  OutsideRevision,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import {
  compact,
  fromOptionalJson,
  inBatches,
  Millis,
  optional,
  toOptionalIso,
  toOptionalJson,
  toOptionalMillis,
} from '../sql/rows';
import { WorkRef } from '../types';
import { Selection, sortedBy } from '../sql/batchedReads';
import { queueInsert } from '../sql/batchedInserts';

export interface StepColumns {
  position: number;
  step_id: string;
  uses: string;
  name: string | null;
  state: StepRecord['state'];
  attempts: number;
  consecutive_errors: number;
  unanswered: number;
  started_at: Millis | null;
  finished_at: Millis | null;
  message: string | null;
  waiting_for: NonNullable<StepRecord['waitingFor']> | null;
  waiting_since: Millis | null;
  resumed_at: Millis | null;
  window_wait_ms: Millis | null;
  error_code: NonNullable<StepRecord['errorCode']> | null;
  output: string | null;
  wake_at: Millis | null;
  target: string | null;
  bundle: string | null;
  health_checks: string | null;
  left_outside: string | null;
  reused_from: string | null;
}

export const COLUMNS = [
  'position',
  'step_id',
  'uses',
  'name',
  'state',
  'attempts',
  'consecutive_errors',
  'unanswered',
  'started_at',
  'finished_at',
  'message',
  'waiting_for',
  'waiting_since',
  'resumed_at',
  'window_wait_ms',
  'error_code',
  'output',
  'wake_at',
  'target',
  'bundle',
  'health_checks',
  'left_outside',
  'reused_from',
] as const satisfies Array<keyof StepColumns>;

/** The step table and its owner column for each kind of work. */
export const STEPS = {
  promotion: { table: 'promotion_steps', owner: 'promotion_id' },
  task: { table: 'task_steps', owner: 'task_id' },
} as const;

function toRow(work: WorkRef, step: StepRecord) {
  const columns: StepColumns = {
    position: step.index,
    step_id: step.id,
    uses: step.uses,
    name: step.name ?? null,
    state: step.state,
    attempts: step.attempts,
    consecutive_errors: step.consecutiveErrors,
    unanswered: step.unanswered ?? 0,
    started_at: toOptionalMillis(step.startedAt),
    finished_at: toOptionalMillis(step.finishedAt),
    message: step.message ?? null,
    waiting_for: step.waitingFor ?? null,
    waiting_since: toOptionalMillis(step.waitingSince),
    resumed_at: toOptionalMillis(step.resumedAt),
    window_wait_ms: step.windowWaitMs ?? null,
    error_code: step.errorCode ?? null,
    output: toOptionalJson(step.output),
    wake_at: toOptionalMillis(step.wakeAt),
    target: step.target ?? null,
    bundle: step.bundle ?? null,
    health_checks: toOptionalJson(step.healthChecks),
    left_outside: toOptionalJson(step.left),
    reused_from: step.reusedFrom ?? null,
  };
  return { [STEPS[work.kind].owner]: work.id, ...columns };
}

export function toStep(row: StepColumns): StepRecord {
  return compact({
    index: row.position,
    id: row.step_id,
    uses: row.uses,
    name: optional(row.name),
    state: row.state,
    attempts: row.attempts,
    consecutiveErrors: row.consecutive_errors,
    unanswered: row.unanswered || undefined,
    startedAt: toOptionalIso(row.started_at),
    finishedAt: toOptionalIso(row.finished_at),
    message: optional(row.message),
    waitingFor: optional(row.waiting_for),
    waitingSince: toOptionalIso(row.waiting_since),
    resumedAt: toOptionalIso(row.resumed_at),
    windowWaitMs: Number(row.window_wait_ms) || undefined,
    errorCode: optional(row.error_code),
    output: fromOptionalJson<Record<string, unknown>>(row.output),
    wakeAt: toOptionalIso(row.wake_at),
    target: optional(row.target),
    bundle: optional(row.bundle),
    healthChecks: fromOptionalJson<ConditionWatch[]>(row.health_checks),
    left: fromOptionalJson<OutsideRevision[]>(row.left_outside),
    reusedFrom: optional(row.reused_from),
  });
}

/** Reads the steps in execution order. */
export async function readSteps(
  tx: Knex,
  work: WorkRef,
): Promise<StepRecord[]> {
  const { columns, rows } = selectSteps(tx, work);
  return toSteps(await rows.select<StepColumns[]>(columns));
}

export function selectSteps(tx: Knex, work: WorkRef): Selection<StepColumns> {
  const { table, owner } = STEPS[work.kind];
  return { columns: COLUMNS, rows: tx(table).where({ [owner]: work.id }) };
}

/** Converts rows and sorts them in execution order. */
export function toSteps(rows: StepColumns[]): StepRecord[] {
  return sortedBy(rows, ['position']).map(toStep);
}

export async function createSteps(
  tx: Knex,
  work: WorkRef,
  steps: StepRecord[],
): Promise<void> {
  for (const batch of inBatches(steps.map(step => toRow(work, step)))) {
    await queueInsert(tx, tx(STEPS[work.kind].table).insert(batch));
  }
}

/** Numeric columns. Bindings in a `values` list need an explicit cast. */
const NUMERIC_COLUMNS: ReadonlySet<string> = new Set<keyof StepColumns>([
  'position',
  'attempts',
  'consecutive_errors',
  'unanswered',
  'started_at',
  'finished_at',
  'waiting_since',
  'resumed_at',
  'window_wait_ms',
  'wake_at',
]);

/**
 * Writes steps and checks the lease in a single statement.
 *
 * @param leased - selects and locks the work if the lease is valid
 * @returns whether the steps were written
 */
export async function upsertSteps(
  tx: Knex,
  work: WorkRef,
  steps: StepRecord[],
  leased: Knex.QueryBuilder,
): Promise<boolean> {
  const { table, owner } = STEPS[work.kind];
  const rows = steps.map(step => toRow(work, step));
  const columns = Object.keys(rows[0]);
  const placeholders = columns
    .map(
      column => `cast(? as ${NUMERIC_COLUMNS.has(column) ? 'bigint' : 'text'})`,
    )
    .join(', ');
  const { sql, bindings } = tx
    .from(leased.select('id').as('held'))
    .joinRaw(
      `cross join (values ${rows
        .map(() => `(${placeholders})`)
        .join(', ')}) as written`,
      rows.flatMap(row => Object.values(row)),
    )
    // Without a `where`, SQLite parses `on conflict` as a join condition.
    .whereRaw('true')
    .select(columns.map((_, n) => tx.raw(`written.column${n + 1}`)))
    .toSQL();
  const set = columns.map(() => '?? = excluded.??').join(', ');
  const written = await tx.raw<unknown[] | { rows: unknown[] }>(
    `insert into ?? (${columns.map(() => '??').join(', ')}) ${sql}
      on conflict (??, ??) do update set ${set} returning position`,
    [
      table,
      ...columns,
      ...bindings,
      owner,
      'position',
      ...columns.flatMap(column => [column, column]),
    ],
  );
  return (Array.isArray(written) ? written : written.rows).length > 0;
}

/**
 * A correlated subquery for the running steps of these kinds in the given work
 * table.
 */
export function runningSteps(
  tx: Knex,
  kind: WorkRef['kind'],
  uses: readonly string[],
  work: string,
): Knex.QueryBuilder {
  const { table, owner } = STEPS[kind];
  return tx(table)
    .whereRaw('?? = ??', [`${table}.${owner}`, `${work}.id`])
    .where('state', 'Running')
    .whereIn('uses', [...uses])
    .select(tx.raw('1'));
}

/** Makes the running steps of the work due immediately. */
export async function wakeStepsOf(tx: Knex, work: WorkRef): Promise<void> {
  const { table, owner } = STEPS[work.kind];
  await tx(table)
    .where({ [owner]: work.id, state: 'Running' })
    .update({ wake_at: null });
}

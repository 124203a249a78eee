import { Gate, Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { inTurns } from '../../lib/inTurns';
import { partsOfStatus, toWithStatus } from '../freight/freightStatus';
import {
  partOfEnvironments,
  toEnvironments,
} from '../administration/environments';
import {
  freightOfEvents,
  partOfEvents,
  toPendingEvents,
} from '../events/events';
import { partOfFreezes, toFreezes } from '../administration/freezes';
import { partOfOverrides } from '../gates/overrides';
import {
  PipelineRow,
  SUMMARY_COLUMNS,
  toSummary,
} from '../pipelines/pipelines';
import { readPlanParts } from '../gates/planParts';
import { toLocks } from '../gates/locks';
import { partOfPolicies, toPolicies } from '../administration/policies';
import { readPromotedRevisions } from '../promotions/promotedRevisions';
import { fromJson, toOptionalIso } from '../sql/rows';
import { partOfRuns, toRuns } from '../stageRuns/runs';
import {
  partOfCurrent,
  partOfEarlierStays,
  toCurrent,
  toEarlierStays,
} from '../stageRuns/stays';
import {
  partOfNewest,
  partOfPassed,
  toSnapshotFreight,
} from './snapshotFreight';
import { dependenciesOf, partOfAskedLocks } from './snapshotDependencies';
import {
  partOfEnded,
  partOfInFlight,
  readEarlierReleases,
  toEnded,
} from './snapshotPromotions';
import { StoredSnapshot, WatchedSnapshot } from '../types';
import { partOfAsking, toAsking } from '../promotions/steps';
import { FACT_NAMES, FactName, Facts, TABLES } from '../tables';
import { promotions } from '../tables/promotions';
import { Row } from '../tables/Table';
import { partOfTasks, TASK_IS_OPEN, toTasks } from '../stageRuns/tasks';
import { Part, readTogether } from '../sql/batchedReads';
import { WATCH_REVISION } from '../conditions/watchRevision';

/**
 * The columns that decisions need. Excludes the document source, which is
 * large.
 */
const DECIDED_COLUMNS = [
  ...SUMMARY_COLUMNS,
  'document',
  'entity',
  'wake_at',
  'expiry_at',
  'rests_until',
  'unchecked',
] as const;

type DecidedRow = Pick<PipelineRow, (typeof DECIDED_COLUMNS)[number]>;

/**
 * The row of a pipeline that has a valid document.
 *
 * @internal
 */
export type DeclaredRow = DecidedRow & { document: string };

/** @internal */
export interface SnapshotOptions {
  freightLimit: number;
  freight?: string[];
  administrationGates?: Gate[];
  toShow?: boolean;
  /** Reads `left` even if no report waits to be matched. */
  withLeft?: boolean;
}

/**
 * Returns undefined if the pipeline never had a valid document.
 *
 * @internal
 */
export async function readDecidedRow(
  tx: Knex,
  id: string,
): Promise<DeclaredRow | undefined> {
  const row = await tx<PipelineRow>('pipelines')
    .where({ id })
    .first<DecidedRow | undefined>(DECIDED_COLUMNS);
  return row && isDeclared(row) ? row : undefined;
}

function isDeclared(row: DecidedRow): row is DeclaredRow {
  return row.document !== null;
}

/** @internal */
export async function readSnapshot(
  tx: Knex,
  row: DeclaredRow,
  options: SnapshotOptions,
): Promise<StoredSnapshot> {
  const { id } = row;
  const pipeline = fromJson<Pipeline>(row.document);
  const stages = pipeline.stages.map(stage => stage.name);
  const first = await readTogether(tx, {
    current: partOfCurrent(tx, id),
    events: partOfEvents(tx, id),
    inFlight: partOfInFlight(tx, id),
    targets: TABLES.targets.of(tx, id),
    passed: partOfPassed(tx, id, pipeline),
    policies: partOfPolicies(tx),
    freezes: partOfFreezes(tx),
    environments: partOfEnvironments(tx),
    newest: partOfNewest(tx, id, options.freightLimit),
  });
  const current = toCurrent(first.current);
  const events = toPendingEvents(first.events);
  // Oldest first.
  const inFlight = promotions.fromRows(first.inFlight);
  const targets = TABLES.targets.fromRows(first.targets);
  const left =
    options.withLeft ||
    events.length > 0 ||
    inFlight.some(({ phase }) => phase === 'Running') ||
    targets.some(({ freight }) => freight === undefined)
      ? await readPromotedRevisions(tx, id, [
          ...current.flatMap(({ promotionId }) => promotionId ?? []),
          ...inFlight.map(promotion => promotion.id),
        ])
      : undefined;
  const { freight, whole } = await toSnapshotFreight(
    tx,
    id,
    first.newest,
    options.freightLimit,
    async () => [
      ...current.map(c => c.freight),
      ...inFlight.flatMap(p => [...p.freight, ...(p.rollback?.from ?? [])]),
      ...targets.flatMap(({ running }) => running ?? []),
      ...(await readEarlierReleases(tx, id, stages)),
      ...(await TABLES.rejections.of(tx, id).rows.pluck('freight_id')),
      ...(left ?? []).map(one => one.freight),
      ...(await freightOfEvents(tx, id, events)),
      ...first.passed.map(({ freight_id: passed }) => String(passed)),
    ],
    options.freight?.filter(name => name !== ''),
  );
  // No filter is needed if the snapshot has all freight.
  const shown = whole ? undefined : freight.map(one => one.id);
  const policies = toPolicies(first.policies);
  const entity = fromJson<Record<string, unknown>>(row.entity);
  const asked = { ...options, pipeline, entity, policies };
  const rows = await readTogether(tx, {
    ...partsOf(tx, row, shown),
    runs: partOfRuns(tx, id, stages, shown),
    tasks: partOfTasks(tx, id),
    ended: partOfEnded(tx, id, stages, shown, pipeline.origins.length > 1),
    earlierStays: partOfEarlierStays(tx, id, [
      ...current,
      ...inFlight.flatMap(promotion =>
        promotion.freight.map(one => ({
          stage: promotion.stage,
          freight: one,
        })),
      ),
    ]),
    locks: partOfAskedLocks(tx, id, asked),
  });
  const facts = await inTurns(toFacts(rows));
  return {
    summary: toSummary(row),
    wakeAt: toOptionalIso(row.wake_at) ?? null,
    ...(row.expiry_at &&
      row.expiry_at === row.wake_at && {
        restsUntil: toOptionalIso(row.rests_until ?? null) ?? null,
      }),
    pipelineId: id,
    entityRef: row.entity_ref,
    revision: row.revision,
    ...(row.resembles && { unconfirmed: true }),
    ...(row.unchecked && { unchecked: true }),
    pipeline,
    entity,
    freight: await inTurns(toWithStatus(freight, rows)),
    current,
    earlierStays: toEarlierStays(rows.earlierStays),
    runs: toRuns(rows.runs),
    tasks: toTasks(rows.tasks),
    events,
    targets,
    ...facts,
    ...(await readPlanParts(tx, id, [...facts.approvals, ...facts.overrides])),
    promotions: [...inFlight, ...toEnded(rows.ended)],
    ...(left && { left }),
    asking: [
      ...toAsking('promotion', rows.askingPromotions),
      ...toAsking('task', rows.askingTasks),
    ],
    locks: toLocks(rows.locks),
    dependencies: await dependenciesOf(tx, asked),
    policies,
    allFreezes: toFreezes(first.freezes),
    environments: toEnvironments(first.environments),
    waits: TABLES.waits.fromRows(rows.waits),
    isWhole: whole,
  };
}

type WatchedRow = Pick<PipelineRow, 'entity_ref' | 'document' | 'entity'> & {
  watch_revision: number;
};

/**
 * Reads the data needed to probe a pipeline's conditions.
 *
 * @internal
 */
export async function readWatched(
  tx: Knex,
  id: string,
): Promise<WatchedSnapshot | undefined> {
  const row = await tx('pipelines')
    .where({ id })
    .first<WatchedRow | undefined>(
      'entity_ref',
      'document',
      'entity',
      tx.raw(`${WATCH_REVISION} as watch_revision`),
    );
  if (!row?.document) {
    return undefined;
  }
  const { columns, rows: allRuns } = TABLES.runs.of(tx, id);
  const freight = TABLES.freight.of(tx, id);
  const currentIds = partOfCurrent(tx, id).rows.select('freight_id');
  const rows = await readTogether(tx, {
    current: partOfCurrent(tx, id),
    freight: { ...freight, rows: freight.rows.whereIn('id', currentIds) },
    targets: TABLES.targets.of(tx, id),
    conditions: TABLES.conditions.of(tx, id),
    runs: { columns, rows: allRuns.whereRaw("state = 'Progressing'") },
  });
  return {
    pipelineId: id,
    entityRef: row.entity_ref,
    watchRevision: row.watch_revision,
    pipeline: fromJson<Pipeline>(row.document),
    entity: fromJson<Record<string, unknown>>(row.entity),
    current: toCurrent(rows.current),
    freight: TABLES.freight.fromRows(rows.freight),
    targets: TABLES.targets.fromRows(rows.targets),
    conditions: TABLES.conditions.fromRows(rows.conditions),
    runs: TABLES.runs.fromRows(rows.runs),
  };
}

/** Selects data that is small in most pipelines. */
function partsOf(tx: Knex, row: DecidedRow, shown: string[] | undefined) {
  const { id } = row;
  return {
    ...partsOfStatus(tx, id, shown),
    ...partsOfFacts(tx, id, shown),
    overrides: partOfOverrides(tx, row, shown),
    waits: TABLES.waits.of(tx, id),
    ...partsOfAsking(tx, id),
  };
}

/**
 * Selects the steps that are waiting for approval.
 *
 * @internal
 */
export function partsOfAsking(tx: Knex, id: string) {
  return {
    askingPromotions: partOfAsking(
      tx,
      'promotion',
      tx('promotions')
        .where({ pipeline_id: id })
        .whereRaw("phase = 'Running'")
        .select('id'),
    ),
    askingTasks: partOfAsking(
      tx,
      'task',
      tx('tasks')
        .where({ pipeline_id: id })
        .whereRaw(TASK_IS_OPEN)
        .select('id'),
    ),
  };
}

function partsOfFacts(tx: Knex, id: string, shown: string[] | undefined) {
  const parts = FACT_NAMES.map(name => {
    const table = TABLES[name];
    const isOfFreight = table.keyColumns.includes('freight_id');
    return [name, table.of(tx, id, isOfFreight ? shown : undefined)];
  });
  return Object.fromEntries(parts) as Record<FactName, Part<Row>>;
}

function* toFacts(rows: Record<FactName, Row[]>): Generator<void, Facts> {
  const facts: Partial<Record<FactName, object[]>> = {};
  for (const name of FACT_NAMES) {
    facts[name] = yield* TABLES[name].fromRowsInTurn(rows[name]);
  }
  return facts as Facts;
}

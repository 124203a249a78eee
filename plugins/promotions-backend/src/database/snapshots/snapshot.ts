import { Gate, Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { FreightNeed } from '@promotions/backstage-plugin-promotions-common/internal';
import { runInSlices, mapInSlices } from '../../lib/timeSlices';
import { selectStatus, toWithStatus } from '../freight/freightStatus';
import { selectNotes } from '../freight/subscriptions';
import { toOriginNotes } from '../pipelines/originNotes';
import { selectPendingEvents, toPendingEvents } from '../events/events';
import {
  selectUnresolvedFailures,
  toUnresolvedFailures,
} from '../events/reports';
import { freezes, policies as policyTable } from '../administration/rules';
import { OVERRIDE_RETENTION_MS, selectOverrides } from '../gates/overrides';
import { SUMMARY_COLUMNS, toSummary } from '../pipelines/pipelines';
import { readPlanParts } from '../gates/planParts';
import { selectLocks, toLocks } from '../gates/locks';
import { readPromotedRevisions } from './promotedRevisions';
import { fromJson, toOptionalIso } from '../sql/rows';
import { selectRuns, toRuns } from '../stageRuns/runs';
import {
  selectCurrent,
  selectEarlierStays,
  toCurrent,
  toEarlierStays,
} from '../stageRuns/stays';
import { selectFreight } from './snapshotFreight';
import { dependenciesOf, lockNamesOf } from './snapshotDependencies';
import {
  selectFinished,
  selectInFlight,
  toFinished,
} from './snapshotPromotions';
import { StoredSnapshot } from '../types';
import { selectActiveSteps, toActiveSteps } from './activeSteps';
import { FACT_NAMES, FactName, Facts, TABLES } from '../tables';
import { promotions } from '../tables/promotions';
import { Row } from '../tables/Table';
import { selectTasks, toTasks } from '../stageRuns/tasks';
import { Selection, readCachedBatch, sortedBy } from '../sql/batchedReads';
import { selectOrigins } from './recentFreight';
import { keyIn } from '../sql/dialect';
import { countFreight, toFreight } from '../freight/freight';
import { PipelineRow } from '../tables/pipelines';
import { selectEnvironments, toEnvironments } from '../tables/environments';

/**
 * The columns that decisions need. Excludes the document source, which is
 * large.
 */
const DECISION_COLUMNS = [
  ...SUMMARY_COLUMNS,
  'document',
  'entity',
  'wake_at',
  'expiry_at',
  'rests_until',
  'unchecked',
  'archived_at',
] as const;

type DecisionRow = Pick<PipelineRow, (typeof DECISION_COLUMNS)[number]>;

/** The row of a pipeline that has a valid document. */
export type DeclaredRow = DecisionRow & { document: string };

export interface SnapshotOptions extends FreightNeed {
  /**
   * Omits old freight unless `recent`, `freight` or `revisions` require it.
   * Rules then throw `MissingFreightError` if they need more.
   */
  partial?: boolean;
  /** Maximum number of freight per origin in a full snapshot. */
  freightLimit: number;
  /** Gates from the configuration, whose locks and dependencies are read too. */
  administrationGates?: Gate[];
  /**
   * Adds what a board shows, and allows a cached result, which the caller must
   * not modify. Its events and external revisions may be stale.
   */
  forDisplay?: boolean;
  /** Reads the published revisions even if no report waits to be matched. */
  withPublished?: boolean;
}

/** Omits the pipelines that never had a valid document. */
export async function readDecisionRows(
  tx: Knex,
  ids: string[],
): Promise<DeclaredRow[]> {
  const { pipelines } = await readCachedBatch(tx, { ids }, selectDecisionRows);
  return pipelines.filter(isDeclared);
}

function selectDecisionRows(
  tx: Knex,
  { ids }: { ids: string[] },
): { pipelines: Selection<DecisionRow> } {
  const rows = tx('pipelines').where(keyIn(tx, 'id', ids));
  return { pipelines: { columns: DECISION_COLUMNS, rows } };
}

function isDeclared(row: DecisionRow): row is DeclaredRow {
  return row.document !== null;
}

export async function readSnapshot(
  tx: Knex,
  row: DeclaredRow,
  options: SnapshotOptions,
): Promise<StoredSnapshot> {
  const { id } = row;
  const pipeline = fromJson<Pipeline>(row.document);
  const stages = pipeline.stages.map(stage => stage.name);
  const { partial, freightLimit } = options;
  const recent = Math.min(
    (partial && options.recent) || Infinity,
    freightLimit,
  );
  // Measured from the pipeline's last change, so that no clock is needed.
  const overridesSince = String(Number(row.updated_at) - OVERRIDE_RETENTION_MS);
  const first = await readCachedBatch(
    tx,
    { id, recent, overridesSince },
    selectState,
  );
  const isWhole = first.origins.every(({ omitted }) => omitted === null);
  const isPartial = !isWhole && recent < freightLimit;
  const current = toCurrent(first.current);
  const events = toPendingEvents(first.events);
  // Oldest first.
  const inFlight = promotions.fromRows(first.inFlight);
  const targets = TABLES.targets.fromRows(first.targets);
  const needsPublished =
    options.withPublished ||
    events.length > 0 ||
    inFlight.some(({ phase }) => phase === 'Running') ||
    targets.some(({ freight }) => freight === undefined);

  const state = {
    pipelineId: id,
    pipeline,
    current,
    events,
    unresolvedFailures: toUnresolvedFailures(first.failures),
    targets,
    waits: TABLES.waits.fromRows(first.waits),
    ...toFacts(first),
    originNotes: toOriginNotes(pipeline, first.notes),
    ...(needsPublished && { left: await readPromotedRevisions(tx, id) }),
  };
  const selection = isWhole
    ? undefined
    : await selectFreight(tx, { ...state, inFlight }, first.origins, {
        ...options,
        recent,
      });
  const freightIds = selection?.ids;
  const policies = policyTable.fromRows(first.policies);
  const entity = fromJson<Record<string, unknown>>(row.entity);
  const gateInputs = { ...options, pipeline, entity, policies };
  const stays = [
    ...current.map(({ stage, freight }) => [stage, freight]),
    ...inFlight.flatMap(({ stage, freight }) =>
      freight.map(item => [stage, item]),
    ),
  ];
  const locks = lockNamesOf(gateInputs);
  const rows = await readCachedBatch(
    tx,
    { id, freightIds, stages, stays, locks },
    selectHistory,
  );
  const newestFirst = sortedBy(rows.freight, ['sort_key', 'id']).reverse();
  const freight = await runInSlices(
    toWithStatus(await runInSlices(mapInSlices(newestFirst, toFreight)), rows),
  );
  const approvals = await runInSlices(
    TABLES.approvals.fromRowsInSlices(rows.approvals),
  );
  return {
    ...state,
    summary: toSummary(row),
    wakeAt: toOptionalIso(row.wake_at) ?? null,
    ...(row.expiry_at &&
      row.expiry_at === row.wake_at && {
        restsUntil: toOptionalIso(row.rests_until ?? null) ?? null,
      }),
    entityRef: row.entity_ref,
    archivedAt: toOptionalIso(row.archived_at),
    revision: row.revision,
    ...(row.resembles && { unconfirmed: true }),
    ...(row.unchecked && { unchecked: true }),
    entity,
    freight,
    ...(isPartial && { gaps: selection?.gapsOf(freight) }),
    ...(selection &&
      options.forDisplay && {
        freightTotal: await countFreight(tx, id),
        failuresSince: selection.failuresSince,
      }),
    earlierStays: toEarlierStays(rows.earlierStays),
    runs: toRuns(rows.runs),
    tasks: toTasks(rows.tasks),
    approvals,
    ...(await readPlanParts(tx, id, [
      ...approvals,
      ...state.overrides,
      ...inFlight
        .filter(({ phase }) => phase === 'Pending')
        .map(({ boundPlan }) => ({ plan: boundPlan })),
    ])),
    promotions: [...inFlight, ...toFinished(rows.ended)],
    ...toActiveSteps(rows),
    locks: toLocks(rows.locks),
    dependencies: await dependenciesOf(tx, gateInputs),
    policies,
    allFreezes: freezes.fromRows(first.freezes),
    environments: toEnvironments(first.environments),
    isWhole,
  };
}

function selectState(
  tx: Knex,
  {
    id,
    recent,
    overridesSince,
  }: { id: string; recent: number; overridesSince: string },
) {
  return {
    current: selectCurrent(tx, id),
    events: selectPendingEvents(tx, id),
    failures: selectUnresolvedFailures(tx, id),
    inFlight: selectInFlight(tx, id),
    targets: TABLES.targets.of(tx, id),
    waits: TABLES.waits.of(tx, id),
    notes: selectNotes(tx, id),
    ...selectFacts(tx, id),
    overrides: selectOverrides(tx, id, overridesSince),
    policies: policyTable.select(tx),
    freezes: freezes.select(tx),
    environments: selectEnvironments(tx),
    origins: selectOrigins(tx, id, recent),
  };
}

function selectHistory(
  tx: Knex,
  inputs: {
    id: string;
    freightIds: string[] | undefined;
    stages: string[];
    stays: string[][];
    locks: string[];
  },
) {
  const { id, freightIds, stages, stays, locks } = inputs;
  return {
    freight: selectFreightRows(tx, id, freightIds),
    ...selectStatus(tx, id, freightIds),
    approvals: TABLES.approvals.of(tx, id, freightIds),
    ...selectActiveSteps(tx, id),
    runs: selectRuns(tx, id, stages, freightIds),
    tasks: selectTasks(tx, id),
    ended: selectFinished(tx, id, stages, freightIds),
    earlierStays: selectEarlierStays(tx, id, stays),
    locks: selectLocks(tx, id, locks),
  };
}

function selectFreightRows(
  tx: Knex,
  id: string,
  freightIds: string[] | undefined,
): Selection<Row> {
  const { columns, rows } = TABLES.freight.of(tx, id);
  return {
    columns: [...columns, 'sort_key'],
    rows: freightIds ? rows.where(keyIn(tx, 'id', freightIds)) : rows,
  };
}

/** Approvals accumulate, so they are read with their freight. */
type StageFact = Exclude<FactName, 'approvals'>;

const STAGE_FACTS = FACT_NAMES.filter(name => name !== 'approvals');

function selectFacts(tx: Knex, id: string) {
  const parts = STAGE_FACTS.map(name => [name, TABLES[name].of(tx, id)]);
  return Object.fromEntries(parts) as Record<StageFact, Selection<Row>>;
}

function toFacts(rows: Record<StageFact, Row[]>) {
  return Object.fromEntries(
    STAGE_FACTS.map(name => [name, TABLES[name].fromRows(rows[name])]),
  ) as Pick<Facts, StageFact>;
}

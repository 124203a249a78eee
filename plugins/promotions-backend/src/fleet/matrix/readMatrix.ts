import { InputError } from '@backstage/errors';
import {
  MatrixPage,
  MatrixQuery,
  MatrixRow,
  promotionCreatePermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  MatrixState,
  matrixStatesOf,
  pipelineStatesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Caller } from '../../permissions/Caller';
import { FacetFilter } from '../../database/fleet/FleetStore';
import { fromCursor, SortKey, toPage } from '../../database/sql/paging';
import { Fleet, ScopedPipeline } from '../scope';
import { cellValue, freezeValue, normalizeText } from '../scope/facets';
import { ActiveFreezes, activeFreezes } from './activeFreezes';
import { environmentStageNames } from '../scope/environmentStageNames';
import { columnsOf, listStageColumns } from './columns';
import { toRow } from './rows';

const DEFAULT_ROWS = 50;

/** How long a request waits for stale rows to be rebuilt. */
const CATCH_UP_TIMEOUT_MS = 2_000;

/** How long it then waits for the rows to list a new or changed freeze. */
const FREEZES_TIMEOUT_MS = 1_000;

/**
 * Reads a page of the matrix. The sort order does not depend on deployed
 * versions, so rows keep their position.
 */
export async function readMatrix(
  fleet: Fleet,
  caller: Caller,
  query: MatrixQuery,
  now: Date,
): Promise<MatrixPage> {
  const { limit = DEFAULT_ROWS, order = 'name', cursor, state } = query;
  const after = cursor === undefined ? undefined : keyOf(cursor, order);
  const isCurrent = await fleet.projector.catchUpWithin(CATCH_UP_TIMEOUT_MS);
  const isComplete =
    isCurrent && (await fleet.freezesCatchUpWithin(FREEZES_TIMEOUT_MS));
  const freezes = activeFreezes(await fleet.freezes(), now);
  caller.prepare([promotionCreatePermission]);
  const scope = await fleet.storedScope(
    caller,
    query,
    stateFilters(query, freezes),
    {
      isCurrent,
    },
  );
  const name = query.name && normalizeText(query.name);
  const matches: Array<{ pipeline: ScopedPipeline; key: SortKey }> = [];
  for await (const item of scope.walk({
    order,
    name,
    after,
    expected: limit + 1,
  })) {
    // The query may have matched a stage that is hidden from the caller.
    if (
      !state ||
      hasState(await toRow(item.pipeline, caller, freezes), state)
    ) {
      matches.push(item);
    }
    if (matches.length > limit) {
      break;
    }
  }
  const current = await fleet.suggestions.apply(
    matches.map(it => it.pipeline),
    now,
  );
  const found = await Promise.all(
    current.map(async (pipeline, n) => ({
      pipeline,
      key: matches[n].key,
      row: await toRow(pipeline, caller, freezes),
    })),
  );
  const environments = await fleet.environments.current();
  const ambiguous = environmentStageNames(
    environments.all.map(environment => environment.name),
    found.flatMap(({ pipeline }) => pipeline.stages),
  );
  for (const { pipeline, row } of found) {
    for (const stage of row.cells.flatMap(cell => cell.stages)) {
      if (
        ambiguous.has(stage.name) &&
        pipeline.stages.some(it => it.name === stage.name && !it.environment)
      ) {
        stage.noEnvironment = true;
      }
    }
  }
  const columns = columnsOf(
    found.slice(0, limit).map(({ pipeline }) => pipeline),
    environments,
  );
  return {
    ...toPage({
      rows: found,
      limit,
      key: ({ key }) => [order, ...key],
      items: all => all.map(({ row }) => row),
    }),
    columns,
    stagesWithoutEnvironment: listStageColumns(columns, environments),
    ...(!isComplete && { catchingUp: true }),
  };
}

function keyOf(cursor: string, order: string): SortKey {
  const [cursorOrder, ...key] = fromCursor(cursor, [
    'string',
    'string',
    'string',
  ]);
  if (cursorOrder !== order) {
    throw new InputError(
      'The cursor belongs to a different sort order. Request the first page again.',
    );
  }
  return key;
}

function stateFilters(
  { state, environment }: MatrixQuery,
  freezes: ActiveFreezes,
): FacetFilter[] {
  if (!state) {
    return [];
  }
  const values = state.flatMap(item =>
    item === 'frozen' ? [...freezes.keys()].map(freezeValue) : item,
  );
  const cell = environment?.flatMap(name =>
    values.map(item => cellValue(name, item)),
  );
  return [cell ? { cell } : { state: values }];
}

function hasState(row: MatrixRow, states: MatrixState[]): boolean {
  const stages = row.cells.flatMap(cell => cell.stages);
  return [...pipelineStatesOf(row), ...stages.flatMap(matrixStatesOf)].some(
    state => states.includes(state),
  );
}

import {
  MatrixCell,
  MatrixColumn,
  MatrixRow,
  MatrixStage,
} from '@promotions/backstage-plugin-promotions-common';
import { combineCells, indexUsualEnvironments } from './usualEnvironments';

/** A column is rare if at most this share of the rows has a stage in it. */
const MAX_RARE_SHARE = 0.1;

/** A column of the grid: one environment, or several that are folded. */
export interface GridColumn extends MatrixColumn {
  folded?: MatrixColumn[];
  /** Set on every column if any are folded. */
  folding?: {
    environments: MatrixColumn[];
    /** Returns the name of the column that shows a cell. */
    columnOf(row: MatrixRow, cell: MatrixCell): string;
  };
}

/** Name of the folded column. No environment has an empty name. */
const FOLDED = '';

/**
 * Returns the names of the columns that few rows use, or in which no stage
 * deploys. Returns none if no other column would remain.
 */
export function rareColumns(
  rows: MatrixRow[],
  columns: MatrixColumn[],
): string[] {
  const deploying = new Map<string, number>();
  for (const { environment, state } of rows.flatMap(row => row.cells)) {
    if (state !== 'passesOn') {
      deploying.set(environment, (deploying.get(environment) ?? 0) + 1);
    }
  }
  const rare = columns
    .map(({ name }) => name)
    .filter(name => (deploying.get(name) ?? 0) <= rows.length * MAX_RARE_SHARE);
  return rare.length < columns.length ? rare : [];
}

/** Merges the named columns into one last column, which is omitted if it would be empty. */
export function foldColumns(
  { rows, columns }: { rows: MatrixRow[]; columns: MatrixColumn[] },
  names: string[],
  title: string,
): GridColumn[] {
  if (names.length === 0) {
    return columns;
  }
  const columnOf = placement(rows, names);
  const used = new Set(
    rows.flatMap(row =>
      row.cells
        .filter(cell => columnOf(row, cell) === FOLDED)
        .map(cell => cell.environment),
    ),
  );
  const folded = columns.filter(({ name }) => used.has(name));
  return [
    ...columns.filter(({ name }) => !names.includes(name)),
    ...(folded.length > 0 ? [{ name: FOLDED, title, folded }] : []),
  ].map(column => ({
    ...column,
    folding: { environments: columns, columnOf },
  }));
}

/**
 * Returns a function that chooses the column of a cell. A cell of a folded
 * environment moves to the column in which other pipelines have a stage of the
 * same name, if its row has no cell there. For example, a `prod` stage in an
 * environment of its own still appears under production.
 */
function placement(rows: MatrixRow[], folded: string[]) {
  const findUsual = indexUsualEnvironments(rows, folded);
  return (row: MatrixRow, cell: MatrixCell): string =>
    folded.includes(cell.environment)
      ? (findUsual(row, cell) ?? FOLDED)
      : cell.environment;
}

/** Names a stage whose column header omits its environment. */
export function foldedStageName(
  row: MatrixRow,
  environments: MatrixColumn[],
  stage: MatrixStage,
): string {
  const cell = row.cells.find(({ stages }) => stages.includes(stage));
  const { name, title = name } =
    environments.find(column => column.name === cell?.environment) ?? {};
  return title && title !== stage.name
    ? `${stage.name} (${title})`
    : stage.name;
}

/** Returns the cell of a row. It can combine several folded environments. */
export function cellIn(
  row: MatrixRow,
  { name, folding }: GridColumn,
): MatrixCell | undefined {
  const cells = row.cells.filter(
    cell => (folding?.columnOf(row, cell) ?? cell.environment) === name,
  );
  return combineCells(name, cells);
}

/** Returns the name of the column in which most pipelines end: production. */
export function finalColumn(rows: MatrixRow[], columns: GridColumn[]) {
  const lastFirst = columns.filter(({ folded }) => !folded).reverse();
  const ends = rows.map(row => lastFirst.find(column => cellIn(row, column)));
  const count = (column: GridColumn) => ends.filter(it => it === column).length;
  return lastFirst.sort((a, b) => count(b) - count(a)).at(0)?.name;
}

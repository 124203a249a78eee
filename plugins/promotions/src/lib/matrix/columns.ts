import {
  MatrixCell,
  MatrixColumn,
  MatrixRow,
  MatrixStage,
  STAGE_STATUSES,
} from '@promotions/backstage-plugin-promotions-common';

/** A column is rare if at most this share of the rows has a stage in it. */
const MAX_RARE_SHARE = 0.1;

/** A column of the grid: one environment, or several that are folded. */
export interface GridColumn extends MatrixColumn {
  folded?: MatrixColumn[];
}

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

/** Replaces the named columns with a single last column. */
export function foldColumns(
  columns: MatrixColumn[],
  folded: string[],
  title: string,
): GridColumn[] {
  return folded.length === 0
    ? columns
    : [
        ...columns.filter(({ name }) => !folded.includes(name)),
        // No environment has an empty name.
        {
          name: '',
          title,
          folded: columns.filter(({ name }) => folded.includes(name)),
        },
      ];
}

/** Names a stage of a folded column, whose header omits the environment. */
export function foldedStageName(
  row: MatrixRow,
  folded: MatrixColumn[],
  stage: MatrixStage,
): string {
  const cell = row.cells.find(({ stages }) => stages.includes(stage));
  const { name, title = name } =
    folded.find(column => column.name === cell?.environment) ?? {};
  return title && title !== stage.name
    ? `${stage.name} (${title})`
    : stage.name;
}

/** Returns the cell of a row. In a folded column it combines several. */
export function cellIn(
  row: MatrixRow,
  { name, folded = [{ name }] }: GridColumn,
): MatrixCell | undefined {
  const cells = row.cells.filter(cell =>
    folded.some(column => column.name === cell.environment),
  );
  const state = STAGE_STATUSES.find(it => cells.some(one => one.state === it));
  return (
    state && {
      environment: name,
      state,
      stages: cells.flatMap(cell => cell.stages),
    }
  );
}

import {
  MatrixColumn,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import { GridColumn } from './columns';
import { Line } from './rows';

/** On phones, a row becomes a card with its environments in two columns. */
export const PHONE = '(max-width: 600px)';

/**
 * On a screen this wide, with at most `MAX_DENSE_COLUMNS` columns, a tile's
 * content fits on two lines instead of three.
 */
export const WIDE = '(min-width: 1280px)';
export const MAX_DENSE_COLUMNS = 4;

/** Heights in rem. */
const ROW = 4.25;
const DENSE_ROW = 2.375;
export const NAME_HEIGHT = 3.25;
const TILE = 5.25;

/** Must match the style sheet, which positions odd and even tiles. */
const TILES_PER_ROW = 2;

/** Longer environment names may wrap to a second line. */
const MAX_SINGLE_LINE_LENGTH = 14;
const SECOND_LINE = 1;

/**
 * Returns the columns of a row. A card omits environments in which it has no
 * stage.
 */
export function columnsIn(
  row: MatrixRow,
  columns: GridColumn[],
  isPhone: boolean,
): GridColumn[] {
  return isPhone
    ? columns.filter(({ name }) =>
        row.cells.some(({ environment }) => environment === name),
      )
    : columns;
}

/** Returns the pixel offset of each line, followed by the total height. */
export function edgesOf(
  lines: Line[],
  columns: MatrixColumn[],
  rem: number,
  { isPhone, isDense }: { isPhone: boolean; isDense: boolean },
): number[] {
  const rowHeight = isDense ? DENSE_ROW : ROW;
  const long = columns.filter(
    ({ name, title = name }) => title.length > MAX_SINGLE_LINE_LENGTH,
  );
  const tileOf = (row: MatrixRow) =>
    TILE + (columnsIn(row, long, isPhone).length > 0 ? SECOND_LINE : 0);
  const edges = [0];
  for (const { row, heading } of lines) {
    const tiles = heading ? 0 : Math.ceil(row.cells.length / TILES_PER_ROW);
    const height = isPhone ? NAME_HEIGHT + tiles * tileOf(row) : rowHeight;
    edges.push(edges[edges.length - 1] + height * rem);
  }
  return edges;
}

import {
  MatrixColumn,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import { Line } from './rows';

/** Where a row is a card: its name, and its environments below, two abreast. */
export const PHONE = '(max-width: 600px)';

/** Heights in rem. */
const ROW = 4.25;
export const NAME_HEIGHT = 3.25;
const TILE = 5.25;

/** The styles place tiles as odd and even ones. */
const ABREAST = 2;

/** The name of an environment with more characters may take a second line. */
const SHORT_NAME = 14;
const SECOND_LINE = 1;

/** A card leaves out the environments in which it has no stage. */
export function columnsIn(
  row: MatrixRow,
  columns: MatrixColumn[],
  isPhone: boolean,
): MatrixColumn[] {
  return isPhone
    ? columns.filter(({ name }) =>
        row.cells.some(({ environment }) => environment === name),
      )
    : columns;
}

/** In pixels: where each line begins, and where the last one ends. */
export function edgesOf(
  lines: Line[],
  columns: MatrixColumn[],
  rem: number,
  isPhone: boolean,
): number[] {
  const long = columns.filter(
    ({ name, title = name }) => title.length > SHORT_NAME,
  );
  const tileOf = (row: MatrixRow) =>
    TILE + (columnsIn(row, long, isPhone).length > 0 ? SECOND_LINE : 0);
  const edges = [0];
  for (const { row, heading } of lines) {
    const tiles = heading ? 0 : Math.ceil(row.cells.length / ABREAST);
    const height = isPhone ? NAME_HEIGHT + tiles * tileOf(row) : ROW;
    edges.push(edges[edges.length - 1] + height * rem);
  }
  return edges;
}

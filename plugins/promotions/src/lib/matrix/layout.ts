import {
  MatrixColumn,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import { Viewport } from '../visibleRange';
import { Line } from './rows';

/** Where a row is a card: its name, and its environments below, two abreast. */
export const PHONE = '(max-width: 600px)';

/** Heights in rem. The styles repeat `PHONE`, `NAME` and `ABREAST`. */
const ROW = 4.25;
const NAME = 3.25;
const TILE = 5.25;
const ABREAST = 2;

/** The name of an environment with more characters may take a second line. */
const SHORT_NAME = 14;
const SECOND_LINE = 1;

const OVERSCAN = 5;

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
    const height = isPhone ? NAME + tiles * tileOf(row) : ROW;
    edges.push(edges[edges.length - 1] + height * rem);
  }
  return edges;
}

/** The first line to draw, and the one after the last. */
export function linesInSight(
  edges: number[],
  { offset, size }: Viewport,
): { start: number; end: number } {
  const above = (y: number) => edges.filter(edge => edge < y).length;
  return {
    start: Math.max(0, above(offset) - 1 - OVERSCAN),
    end: Math.min(edges.length - 1, above(offset + size) + OVERSCAN),
  };
}

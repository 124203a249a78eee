import {
  apiLimits,
  FleetApi,
  MatrixColumn,
  MatrixPage,
  MatrixQuery,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';

type Api = Pick<FleetApi, 'getMatrix'>;

export const PAGE_ROWS = 100;

/** From the first row to the one after the last. */
export interface RowRange {
  start: number;
  end: number;
}

/** Reads only the pages that have these rows, and keeps the others. */
export async function refreshPages(
  api: Api,
  query: MatrixQuery,
  known: MatrixPage[],
  range: RowRange,
): Promise<MatrixPage[]> {
  const pages: MatrixPage[] = [];
  let rows = 0;
  let cursor: string | undefined;
  do {
    const old = known.at(pages.length);
    const isAbove =
      old?.nextCursor &&
      range.start > 0 &&
      rows + old.items.length <= range.start &&
      pages.at(-1) === known[pages.length - 1];
    const page = isAbove
      ? old
      : await api.getMatrix({ ...query, limit: PAGE_ROWS, cursor });
    pages.push(page);
    rows += page.items.length;
    cursor = page.nextCursor;
  } while (cursor && rows < range.end);
  // Once a row has come or gone, later pages would skip or repeat one.
  const lastOf = (all: MatrixPage[]) =>
    all.at(pages.length - 1)?.items.at(-1)?.pipelineId;
  return cursor && lastOf(pages) === lastOf(known)
    ? [...pages, ...known.slice(pages.length)]
    : pages;
}

/** Every row that matches; undefined while some may be missing. */
export async function allRows(
  api: Api,
  query: MatrixQuery,
): Promise<MatrixRow[] | undefined> {
  const pages: MatrixPage[] = [];
  let cursor: string | undefined;
  do {
    const page = await api.getMatrix({
      ...query,
      limit: apiLimits.matrixRows,
      cursor,
    });
    if (page.catchingUp) {
      return undefined;
    }
    pages.push(page);
    cursor = page.nextCursor;
  } while (cursor);
  return rowsOf(pages);
}

/** A pipeline that was renamed between two requests counts once. */
export function rowsOf(pages: MatrixPage[]): MatrixRow[] {
  const rows = pages.flatMap(page => page.items);
  return [...new Map(rows.map(row => [row.pipelineId, row])).values()];
}

/** The columns of all pages. A new one comes before what follows it in its page. */
export function columnsOf(pages: MatrixPage[]): MatrixColumn[] {
  const all: MatrixColumn[] = [];
  for (const page of pages.filter(({ items }) => items.length > 0)) {
    let place = all.length;
    for (const column of [...page.columns].reverse()) {
      const found = all.findIndex(({ name }) => name === column.name);
      if (found < 0) {
        all.splice(place, 0, column);
      } else {
        place = found;
      }
    }
  }
  return all;
}

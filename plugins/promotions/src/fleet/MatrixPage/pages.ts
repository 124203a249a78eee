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

/** Row indexes. `end` is exclusive. */
export interface RowRange {
  start: number;
  end: number;
}

/**
 * Reloads only the pages that contain the range and reuses the other cached
 * pages.
 */
export async function refreshPages(
  api: Api,
  query: MatrixQuery,
  cached: MatrixPage[],
  range: RowRange,
): Promise<MatrixPage[]> {
  const pages: MatrixPage[] = [];
  let rows = 0;
  let cursor: string | undefined;
  do {
    const old = cached.at(pages.length);
    const isAbove =
      old?.nextCursor &&
      range.start > 0 &&
      rows + old.items.length <= range.start &&
      pages.at(-1) === cached[pages.length - 1];
    const page = isAbove
      ? old
      : await api.getMatrix({ ...query, limit: PAGE_ROWS, cursor });
    pages.push(page);
    rows += page.items.length;
    cursor = page.nextCursor;
  } while (cursor && rows < range.end);
  // Drop later pages if a row was added or removed, because they would skip or
  // repeat one.
  const lastOf = (all: MatrixPage[]) =>
    all.at(pages.length - 1)?.items.at(-1)?.pipelineId;
  return cursor && lastOf(pages) === lastOf(cached)
    ? [...pages, ...cached.slice(pages.length)]
    : pages;
}

/**
 * Loads all matching rows. Returns undefined while the backend is catching up.
 */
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

/** Deduplicates pipelines that were renamed between two requests. */
export function rowsOf(pages: MatrixPage[]): MatrixRow[] {
  const rows = pages.flatMap(page => page.items);
  return [...new Map(rows.map(row => [row.pipelineId, row])).values()];
}

/**
 * Merges the columns of all pages. A new column is inserted before its
 * successor in its page.
 */
export function columnsOf(pages: MatrixPage[]): MatrixColumn[] {
  const all: MatrixColumn[] = [];
  for (const page of pages.filter(({ items }) => items.length > 0)) {
    let insertAt = all.length;
    for (const column of [...page.columns].reverse()) {
      const found = all.findIndex(({ name }) => name === column.name);
      if (found < 0) {
        all.splice(insertAt, 0, column);
      } else {
        insertAt = found;
      }
    }
  }
  return all;
}

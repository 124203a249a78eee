import { InputError } from '@backstage/errors';
import { Page } from '@promotions/backstage-plugin-promotions-common';

/** The values of a row's sort columns, in order of precedence. */
export type SortKey = Array<string | number>;

/**
 * Parses a cursor from `toPage` and checks the types of its key.
 *
 * @throws InputError if the cursor is invalid
 */
export function fromCursor<K extends Array<'string' | 'number'>>(
  cursor: string,
  kinds: K,
): SortKey {
  const key = parse(cursor);
  const valid =
    Array.isArray(key) &&
    key.length === kinds.length &&
    key.every(
      (part, index) =>
        typeof part === kinds[index] &&
        (typeof part === 'string'
          ? !part.includes('\0')
          : Number.isSafeInteger(part)),
    );
  if (!valid) {
    throw new InputError('Invalid cursor. Request the first page again.');
  }
  return key as SortKey;
}

function parse(cursor: string): unknown {
  try {
    return JSON.parse(Buffer.from(cursor, 'base64url').toString('utf8'));
  } catch {
    return undefined;
  }
}

export function toCursor(key: SortKey): string {
  return Buffer.from(JSON.stringify(key)).toString('base64url');
}

/**
 * Builds a page from up to `limit + 1` rows. The extra row indicates that there
 * is a next page.
 */
export function toPage<Row, T>(options: {
  rows: Row[];
  limit: number;
  key: (row: Row) => SortKey;
  items: (rows: Row[]) => T[];
}): Page<T> {
  const { rows, limit, key } = options;
  const pageRows = rows.slice(0, limit);
  const items = options.items(pageRows);
  if (rows.length <= limit || limit < 1) {
    return { items };
  }
  const last = key(pageRows[pageRows.length - 1]);
  return {
    items,
    nextCursor: toCursor(last),
  };
}

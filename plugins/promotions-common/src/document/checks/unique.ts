import { Cursor } from '../Cursor';
import { Report } from '../Report';
import { shown } from '../suggest';

/** Checks that the names of the items are unique. */
export function unique(
  items: Cursor[],
  report: Report,
  options: {
    /** Noun for the items in error messages. */
    what: string;
    key: string;
    /** Returns the default name of an item. */
    otherwise?: (item: Cursor, index: number) => string | undefined;
  },
) {
  const seen = new Set<string>();
  items.forEach((item, index) => {
    const name = item.get(options.key);
    const value = name.text ?? options.otherwise?.(item, index);
    if (value === undefined) {
      return;
    }
    if (seen.has(value)) {
      report.add(
        name.exists ? name.path : item.path,
        `Duplicate ${options.what} ${shown(value)}. Use another ${
          options.key
        }.`,
      );
    }
    seen.add(value);
  });
}

/** Checks that a list has no duplicate strings. */
export function uniqueTexts(items: Cursor[], report: Report) {
  const seen = new Set<string>();
  for (const item of items) {
    if (item.text !== undefined && seen.has(item.text)) {
      report.add(item.path, `Duplicate entry ${shown(item.text)}. Remove it.`);
    }
    seen.add(item.text ?? '');
  }
}

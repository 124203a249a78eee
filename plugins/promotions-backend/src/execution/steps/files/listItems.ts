import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { KeySegment } from './keyPath';
import { describeExisting } from './missingKeys';

/** Returns the text of a nested field of a list item, if it has one. */
type ReadField<Item> = (item: Item, field: string[]) => string | undefined;

export class AmbiguousItemError extends TerminalError {}

/** Splits the key segment `name=shop`. */
export function selectorOf(segment: string) {
  const [, field, value] = /^([\w.-]+)=(.*)$/s.exec(segment) ?? [];
  return field ? { field, value } : undefined;
}

/**
 * Returns the index that a key segment selects in a list. A numeric index may be
 * out of range.
 *
 * @param path - the key of the list, for errors
 * @throws TerminalError unless a selector matches exactly one item
 */
export function itemIndex<Item>(
  items: Item[],
  segment: string,
  path: string,
  read: ReadField<Item>,
): number {
  if (/^\d+$/.test(segment)) {
    return Number(segment);
  }
  const selector = selectorOf(segment);
  if (!selector) {
    throw new TerminalError(
      `'${path}' is a list. Select an element by index, such as ${path}[0], or by name, such as ${path}[name=${segment}].`,
    );
  }
  const { field, value } = selector;
  const values = items.map(item => read(item, field.split('.')));
  const found = [...values.keys()].filter(index => values[index] === value);
  if (found.length > 1) {
    throw new AmbiguousItemError(
      `'${path}' has ${
        found.length
      } items with ${field} '${value}', at the indexes ${found.join(
        ', ',
      )}. Select by a field that is unique, or by index.`,
    );
  }
  if (found.length === 0) {
    const existing = describeExisting(values.filter(it => it !== undefined));
    throw new TerminalError(
      `'${path}' has no item with ${field} '${value}'. Found: ${existing}. Correct the key, or add the item to the file.`,
    );
  }
  return found[0];
}

/** @throws TerminalError if a segment does not fit a value that is no list */
export function assertMap(
  isMap: boolean,
  { key, index }: KeySegment,
  path: string,
): asserts isMap {
  if (!isMap) {
    throw new TerminalError(`'${path}' is a scalar and has no key '${key}'.`);
  }
  if (index) {
    throw new TerminalError(
      `'${path}' is not a list and has no element [${key}].`,
    );
  }
}

import { isMap, isSeq, Node } from 'yaml';
import { KeySegment } from '../files/keyPath';
import {
  nestValue,
  keyNotFound,
  ExistingKeys,
  assertDotsQuoted,
  assertNoGap,
} from '../files/missingKeys';
import { isEmpty, keyText, parseDocument } from './document';
import { NewItem, insertions } from './insert';
import { lineBreakAt } from './lines';
import { locate, resolvesTo, resolver } from './locate';
import { Region } from './region';
import { replacements } from './replace';
import {
  firstWithShape,
  Shape,
  shapeOf,
  shapeOfValue,
  shapeWith,
  textName,
} from './shape';
import { Value } from '../files/value';
import { formatBlock, Style } from './write';

/**
 * Sets one value, and preserves comments, whitespace, quotes and order. Aliases
 * (`*name`) of the value follow the change.
 *
 * @param create - whether to create missing parts of the key path
 * @returns the new text of the region
 * @throws TerminalError if the key does not exist or does not fit the document
 */
export function setValue(
  region: Region,
  key: KeySegment[],
  value: Value,
  { create, style }: { create: boolean; style: Style },
): string {
  const { text, from, first } = region;
  const document = parseDocument(text);
  const resolve = resolver(document, region);
  const location = locate(document, key, region, resolve);
  const { steps, node, missing, merged } = location;
  const skipped = steps.length === 0 ? first : 0;
  if (missing.length > 0) {
    const depth = from + steps.length;
    const existing =
      (steps.length === 0 && region.names) || existingKeysIn(node, skipped);
    assertDotsQuoted(key, depth, existing);
    if (!create && !merged) {
      throw keyNotFound(key, depth, existing);
    }
  }
  const old = missing.length > 0 ? merged : node;
  if ((missing.length === 0 || old) && resolvesTo(old, value, resolve)) {
    return text;
  }
  const before = shapeOf(document.contents);
  const pickCandidate = (
    change: (shape: Shape) => Shape,
    texts: Iterable<string>,
  ) =>
    firstWithShape(
      shapeWith(before, steps, change),
      texts,
      document,
      key,
      region,
    );
  if (missing.length > 0 && !isEmpty(node) && (isMap(node) || isSeq(node))) {
    const [{ key: name }, ...inner] = missing;
    const added = { key: name, value: nestValue(value, inner) };
    assertNoGap(
      skipped + node.items.length,
      isSeq(node) ? Number(name) : undefined,
    );
    return pickCandidate(
      shape => shapeWithItem(shape, added),
      insertions(text, node, added, style),
    );
  }
  const nested = nestValue(value, missing);
  return pickCandidate(
    shape => ({ ...anchorAndTag(shape), ...shapeOfValue(nested) }),
    steps.length > 0
      ? replacements(text, steps, nested, style)
      : [appendToEmpty(text, nested, style)],
  );
}

/** Whether the key exists and, if a value is given, has that value. */
export function hasKey(
  region: Region,
  key: KeySegment[],
  value?: Value,
): boolean {
  const document = parseDocument(region.text);
  const resolve = resolver(document, region);
  const { node, missing, merged } = locate(document, key, region, resolve);
  if (missing.length > 0 && !merged) {
    return false;
  }
  return value === undefined || resolvesTo(merged ?? node, value, resolve);
}

function existingKeysIn(node: Node | undefined, skipped: number): ExistingKeys {
  if (isMap(node)) {
    return node.items.map(item => keyText(item.key));
  }
  return isSeq(node) ? skipped + node.items.length : undefined;
}

function shapeWithItem(shape: Shape, { key, value }: NewItem): Shape {
  const added = shapeOfValue(value);
  if ('items' in shape) {
    return { ...shape, items: [...shape.items, added] };
  }
  return 'members' in shape
    ? {
        ...shape,
        members: new Map(shape.members).set(textName(key), added),
      }
    : shape;
}

/** Returns the anchor and tag, which are kept when a value changes. */
function anchorAndTag(shape: Shape): { anchor?: string; tag?: string } {
  if ('alias' in shape) {
    return {};
  }
  const { anchor, tag } = shape;
  return {
    ...(anchor !== undefined && { anchor }),
    ...(tag !== undefined && { tag }),
  };
}

/** Appends to a document that is empty or has only comments. */
function appendToEmpty(text: string, value: Value, style: Style): string {
  const lineBreak = lineBreakAt(text, text.length);
  return [
    text,
    text === '' || text.endsWith('\n') ? '' : lineBreak,
    ...formatBlock(value, style).map(line => line + lineBreak),
  ].join('');
}

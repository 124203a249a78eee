import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { isDeepStrictEqual } from 'node:util';
import { Document, isAlias, isMap, isScalar, isSeq } from 'yaml';
import { formatKey, KeySegment } from '../files/keyPath';
import { Value } from '../files/value';
import {
  comparable,
  isMergeKey,
  keyText,
  anchorUsageIn,
  parseDocument,
} from './document';
import { PathStep } from './locate';
import { outerAliases, Region } from './region';

/**
 * The content of a node without its formatting, for comparison. Aliases are not
 * resolved, so two documents whose shapes differ in one node differ only in
 * that node and its aliases.
 */
export type Shape =
  | { alias: string }
  | ({ anchor?: string; tag?: string } & (
      | { value: unknown }
      | { items: Shape[] }
      | { members: Map<string, Shape> }
    ));

export function shapeOf(node: unknown): Shape {
  if (isAlias(node)) {
    return { alias: node.source };
  }
  if (isMap(node)) {
    const members = new Map<string, Shape>();
    for (const { key, value } of node.items) {
      const name = memberName(key);
      // A map may have several merge keys.
      const suffix = members.has(name) ? ` ${members.size}` : '';
      members.set(name + suffix, shapeOf(value));
    }
    return { ...anchorAndTag(node), members };
  }
  if (isSeq(node)) {
    return { ...anchorAndTag(node), items: node.items.map(shapeOf) };
  }
  if (isScalar(node)) {
    return { ...anchorAndTag(node), value: comparable(node.value) };
  }
  return { value: null };
}

export function shapeOfValue(value: Value): Shape {
  if (Array.isArray(value)) {
    return { items: value.map(shapeOfValue) };
  }
  if (typeof value === 'object' && value !== null) {
    const members = Object.entries(value).map(
      ([key, member]) => [textName(key), shapeOfValue(member)] as const,
    );
    return { members: new Map(members) };
  }
  return { value: comparable(value) };
}

/** In a map, `1` and `'1'` are different keys. */
export function memberName(key: unknown): string {
  if (isScalar(key)) {
    return isMergeKey(key)
      ? '<<'
      : `${typeof key.value} ${keyText(key)} ${key.anchor ?? ''}`;
  }
  return `node ${String(key)}`;
}

export function textName(key: string): string {
  return `string ${key} `;
}

function anchorAndTag(node: { anchor?: string; tag?: string }) {
  return {
    ...(node.anchor !== undefined && { anchor: node.anchor }),
    ...(node.tag !== undefined && { tag: node.tag }),
  };
}

/** Returns the shape with the node at the path changed. */
export function shapeWith(
  shape: Shape,
  [step, ...rest]: PathStep[],
  change: (old: Shape) => Shape,
): Shape {
  if (!step) {
    return change(shape);
  }
  const { within, index } = step;
  if ('items' in shape) {
    const items = [...shape.items];
    items[index] = shapeWith(items[index], rest, change);
    return { ...shape, items };
  }
  if ('members' in shape && isMap(within)) {
    const name = memberName(within.items[index].key);
    const old = shape.members.get(name) ?? { value: null };
    const members = new Map(shape.members);
    return {
      ...shape,
      members: members.set(name, shapeWith(old, rest, change)),
    };
  }
  return shape;
}

/**
 * Returns the first candidate text that parses to the expected shape.
 *
 * @param before - the original document
 * @throws TerminalError if none does
 */
export function firstWithShape(
  after: Shape,
  texts: Iterable<string>,
  before: Document,
  key: KeySegment[],
  region: Region,
): string {
  for (const text of texts) {
    const document = tryParse(text);
    if (document && isDeepStrictEqual(shapeOf(document.contents), after)) {
      assertAnchorsPreserved(before, document, key, region);
      return text;
    }
  }
  throw new TerminalError(
    `Cannot change '${formatKey(
      key,
    )}' without affecting other parts of the file. Edit the file manually.`,
  );
}

function tryParse(text: string): Document | undefined {
  try {
    return parseDocument(text);
  } catch {
    return undefined;
  }
}

/**
 * An anchor that is in use must still exist, and must still be a map if it is
 * merged.
 */
function assertAnchorsPreserved(
  before: Document,
  after: Document,
  key: KeySegment[],
  region: Region,
) {
  const { anchors } = anchorUsageIn(before);
  if (anchors.size === 0) {
    return;
  }
  const [now, around] = [anchorUsageIn(after), outerAliases(region)];
  const isIn = (kind: 'aliases' | 'merged', name: string) =>
    now[kind].has(name) || around[kind].has(name);
  for (const [name, old] of anchors) {
    const node = now.anchors.get(name);
    if (
      (!node && isIn('aliases', name)) ||
      (isMap(old) && !isMap(node) && isIn('merged', name))
    ) {
      throw new TerminalError(
        `Cannot change '${formatKey(
          key,
        )}': it contains the anchor &${name}, which is used elsewhere in the file (*${name}). Change those aliases first.`,
      );
    }
  }
}

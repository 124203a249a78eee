import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { isDeepStrictEqual } from 'node:util';
import { Document, isAlias, isMap, isScalar, isSeq } from 'yaml';
import { formatKey, KeySegment } from '../files/keyPath';
import { Value } from '../files/value';
import {
  comparable,
  isMergeKey,
  keyText,
  namesIn,
  parseDocument,
} from './document';
import { Step } from './locate';
import { namesAround, Region } from './region';

/**
 * What a node says, without how it is written: to be compared. Aliases stand
 * for themselves. So where two documents have the same shape but for one place,
 * everything that refers to that place follows it, and nothing else differs.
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
      // There may be several merges.
      const times = members.has(name) ? ` ${members.size}` : '';
      members.set(name + times, shapeOf(value));
    }
    return { ...marksOf(node), members };
  }
  if (isSeq(node)) {
    return { ...marksOf(node), items: node.items.map(shapeOf) };
  }
  if (isScalar(node)) {
    return { ...marksOf(node), value: comparable(node.value) };
  }
  return { value: null };
}

/** The shape of a value that is to be written. */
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

function marksOf(node: { anchor?: string; tag?: string }) {
  return {
    ...(node.anchor !== undefined && { anchor: node.anchor }),
    ...(node.tag !== undefined && { tag: node.tag }),
  };
}

/** The shape of a document, with another one in the place that is led to. */
export function shapeWith(
  shape: Shape,
  [step, ...rest]: Step[],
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
 * The first of the texts that is read as intended.
 *
 * @param before - the document as it was
 * @throws TerminalError where there is none
 */
export function firstThatSays(
  after: Shape,
  texts: Iterable<string>,
  before: Document,
  key: KeySegment[],
  region: Region,
): string {
  for (const text of texts) {
    const document = parsed(text);
    if (document && isDeepStrictEqual(shapeOf(document.contents), after)) {
      refuseLostAnchors(before, document, key, region);
      return text;
    }
  }
  throw new TerminalError(
    `'${formatKey(
      key,
    )}' cannot be changed without changing more of the file. Change the file manually.`,
  );
}

function parsed(text: string): Document | undefined {
  try {
    return parseDocument(text);
  } catch {
    return undefined;
  }
}

/**
 * What others refer to has to be there still, and has to be a map where they
 * merge it.
 */
function refuseLostAnchors(
  before: Document,
  after: Document,
  key: KeySegment[],
  region: Region,
) {
  const { anchors } = namesIn(before);
  if (anchors.size === 0) {
    return;
  }
  const [now, around] = [namesIn(after), namesAround(region)];
  const isIn = (kind: 'aliases' | 'merged', name: string) =>
    now[kind].has(name) || around[kind].has(name);
  for (const [name, old] of anchors) {
    const node = now.anchors.get(name);
    if (
      (!node && isIn('aliases', name)) ||
      (isMap(old) && !isMap(node) && isIn('merged', name))
    ) {
      throw new TerminalError(
        `'${formatKey(
          key,
        )}' cannot be changed: other places of the file refer to what it has as &${name} (*${name}). Change those first.`,
      );
    }
  }
}

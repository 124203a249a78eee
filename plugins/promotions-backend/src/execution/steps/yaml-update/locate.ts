import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  Alias,
  Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Node,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import { formatKey, KeySegment } from '../files/keyPath';
import { Value } from '../files/value';
import { asNode, comparable, isEmpty, isMergeKey, keyText } from './document';
import { anchoredAround, Region } from './region';

/** A collection, and the index of the item on the path. */
export interface Step {
  within: YAMLMap | YAMLSeq;
  index: number;
}

/** The result of following a key path. */
export interface Location {
  steps: Step[];
  /** The node at the key, or its deepest existing ancestor. */
  node: Node | undefined;
  /** The segments that do not exist. */
  missing: KeySegment[];
  /** The value that the missing key inherits through a merge (`<<`). */
  merged?: Node;
}

/**
 * Follows a key path through a region as far as it exists.
 *
 * @throws TerminalError if the path passes through an alias or a scalar
 */
export function locate(
  document: Document,
  key: KeySegment[],
  { from, first }: Pick<Region, 'from' | 'first'>,
  resolve: Resolve,
): Location {
  const steps: Step[] = [];
  let node = asNode(document.contents);
  for (let position = from; position < key.length; position++) {
    const here = formatKey(key.slice(0, position)) || 'the document';
    if (isAlias(node)) {
      throw new TerminalError(
        `'${here}' is an alias (*${node.source}). Change the value at its anchor (&${node.source}), or set '${here}' as a whole.`,
      );
    }
    const missing = key.slice(position);
    if (isEmpty(node)) {
      return { steps, node, missing };
    }
    const offset = position === from ? first : 0;
    const step = stepInto(node, key[position], here, offset);
    if (!step) {
      const merged = isMap(node)
        ? membersOf(node, resolve).get(key[position].key)
        : undefined;
      if (merged && missing.length > 1) {
        const inner = formatKey(key.slice(0, position + 1));
        throw new TerminalError(
          `'${inner}' is inherited through a merge key (<<), so part of it cannot be set here. Set it at its source, or set '${inner}' as a whole.`,
        );
      }
      return { steps, node, missing, merged };
    }
    steps.push(step);
    node = valueAt(step);
  }
  return { steps, node, missing: [] };
}

export function valueAt({ within, index }: Step): Node | undefined {
  return asNode(
    isMap(within) ? within.items[index].value : within.items[index],
  );
}

/** Returns undefined if the member does not exist. */
function stepInto(
  node: Node | undefined,
  { key, index }: KeySegment,
  here: string,
  first: number,
): Step | undefined {
  if (isSeq(node)) {
    if (!/^\d+$/.test(key)) {
      throw new TerminalError(
        `'${here}' is a list. Select an element by index, such as ${here}[0].`,
      );
    }
    const place = Number(key) - first;
    return place < node.items.length
      ? { within: node, index: place }
      : undefined;
  }
  if (!isMap(node)) {
    throw new TerminalError(`'${here}' is a scalar and has no key '${key}'.`);
  }
  if (index) {
    throw new TerminalError(
      `'${here}' is not a list and has no element [${key}].`,
    );
  }
  const place = node.items.findIndex(item => keyText(item.key) === key);
  return place < 0 ? undefined : { within: node, index: place };
}

/** Resolves an alias to its anchored node. */
export type Resolve = (alias: Alias) => Node | undefined;

/** Creates a resolver that also finds anchors outside the region. */
export function resolver(document: Document, region: Region): Resolve {
  return (alias: Alias) =>
    alias.resolve(document) ?? anchoredAround(region, alias.source);
}

/**
 * Returns the members of a map by key, including those from merge keys (`<<`).
 */
export function membersOf(
  map: YAMLMap,
  resolve: Resolve,
  seen: ReadonlySet<YAMLMap> = new Set(),
): Map<string, Node | undefined> {
  const members = new Map<string, Node | undefined>();
  if (seen.has(map)) {
    return members;
  }
  for (const { key, value } of map.items) {
    if (!isMergeKey(key)) {
      members.set(keyText(key), asNode(value));
    }
  }
  for (const { key, value } of map.items) {
    if (isMergeKey(key)) {
      for (const source of sourcesOf(value, resolve)) {
        const merged = membersOf(source, resolve, new Set([...seen, map]));
        for (const [name, member] of merged) {
          if (!members.has(name)) {
            members.set(name, member);
          }
        }
      }
    }
  }
  return members;
}

/** `<<` takes a map, or a list of them. */
function sourcesOf(value: unknown, resolve: Resolve): YAMLMap[] {
  const source = isAlias(value) ? resolve(value) : value;
  if (isSeq(source)) {
    return source.items.flatMap(item =>
      isSeq(item) ? [] : sourcesOf(item, resolve),
    );
  }
  return isMap(source) ? [source] : [];
}

/** Whether the node resolves to this value. */
export function means(
  node: Node | undefined,
  value: Value,
  resolve: Resolve,
): boolean {
  if (isAlias(node)) {
    const target = resolve(node);
    return target !== undefined && means(target, value, resolve);
  }
  if (isSeq(node)) {
    return (
      Array.isArray(value) &&
      value.length === node.items.length &&
      value.every((item, index) =>
        means(asNode(node.items[index]), item, resolve),
      )
    );
  }
  if (isMap(node)) {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      return false;
    }
    const members = membersOf(node, resolve);
    const wanted = Object.entries(value);
    return (
      wanted.length === members.size &&
      wanted.every(
        ([name, member]) =>
          members.has(name) && means(members.get(name), member, resolve),
      )
    );
  }
  const written = isScalar(node) ? node.value : null;
  return comparable(written) === comparable(value);
}

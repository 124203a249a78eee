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
import { findOuterAnchor, Region } from './region';

/** A collection, and the index of the item on the path. */
export interface PathStep {
  within: YAMLMap | YAMLSeq;
  index: number;
}

/** The result of following a key path. */
export interface Location {
  steps: PathStep[];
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
  const steps: PathStep[] = [];
  let node = asNode(document.contents);
  for (let position = from; position < key.length; position++) {
    const path = formatKey(key.slice(0, position)) || 'the document';
    if (isAlias(node)) {
      throw new TerminalError(
        `'${path}' is an alias (*${node.source}). Change the value at its anchor (&${node.source}), or set '${path}' as a whole.`,
      );
    }
    const missing = key.slice(position);
    if (isEmpty(node)) {
      return { steps, node, missing };
    }
    const offset = position === from ? first : 0;
    const step = stepInto(node, key[position], path, offset);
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

export function valueAt({ within, index }: PathStep): Node | undefined {
  return asNode(
    isMap(within) ? within.items[index].value : within.items[index],
  );
}

/** Returns undefined if the member does not exist. */
function stepInto(
  node: Node | undefined,
  { key, index }: KeySegment,
  path: string,
  first: number,
): PathStep | undefined {
  if (isSeq(node)) {
    if (!/^\d+$/.test(key)) {
      throw new TerminalError(
        `'${path}' is a list. Select an element by index, such as ${path}[0].`,
      );
    }
    const itemIndex = Number(key) - first;
    return itemIndex < node.items.length
      ? { within: node, index: itemIndex }
      : undefined;
  }
  if (!isMap(node)) {
    throw new TerminalError(`'${path}' is a scalar and has no key '${key}'.`);
  }
  if (index) {
    throw new TerminalError(
      `'${path}' is not a list and has no element [${key}].`,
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
    alias.resolve(document) ?? findOuterAnchor(region, alias.source);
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
export function resolvesTo(
  node: Node | undefined,
  value: Value,
  resolve: Resolve,
): boolean {
  if (isAlias(node)) {
    const target = resolve(node);
    return target !== undefined && resolvesTo(target, value, resolve);
  }
  if (isSeq(node)) {
    return (
      Array.isArray(value) &&
      value.length === node.items.length &&
      value.every((item, index) =>
        resolvesTo(asNode(node.items[index]), item, resolve),
      )
    );
  }
  if (isMap(node)) {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      return false;
    }
    const members = membersOf(node, resolve);
    const entries = Object.entries(value);
    return (
      entries.length === members.size &&
      entries.every(
        ([name, member]) =>
          members.has(name) && resolvesTo(members.get(name), member, resolve),
      )
    );
  }
  const written = isScalar(node) ? node.value : null;
  return comparable(written) === comparable(value);
}

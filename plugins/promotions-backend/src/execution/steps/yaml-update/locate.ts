import { isLongNumber } from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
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
import { assertMap, itemIndex } from '../files/listItems';
import { Value } from '../files/value';
import { asNode, comparable, isEmpty, isMergeKey, keyText } from './document';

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
 * Follows a key path through a document as far as it exists.
 *
 * @throws TerminalError if the path passes through an alias or a scalar
 */
export function locate(document: Document, key: KeySegment[]): Location {
  const steps: PathStep[] = [];
  let node = asNode(document.contents);
  for (let position = 0; position < key.length; position++) {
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
    const step = stepInto(document, node, key[position], path);
    if (!step) {
      const merged = isMap(node)
        ? membersOf(node, document).get(key[position].key)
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
  document: Document,
  node: Node | undefined,
  segment: KeySegment,
  path: string,
): PathStep | undefined {
  const { key } = segment;
  if (isSeq(node)) {
    const index = itemIndex(node.items, key, path, (item, field) =>
      fieldText(document, item, field),
    );
    return index < node.items.length ? { within: node, index } : undefined;
  }
  assertMap(isMap(node), segment, path);
  const place = node.items.findIndex(item => keyText(item.key) === key);
  return place < 0 ? undefined : { within: node, index: place };
}

/** Returns a nested scalar as it is written, following aliases and merges. */
function fieldText(
  document: Document,
  item: unknown,
  [name, ...rest]: string[],
): string | undefined {
  const node = isAlias(item) ? item.resolve(document) : item;
  if (name === undefined) {
    return isScalar(node) ? node.source : undefined;
  }
  return isMap(node)
    ? fieldText(document, membersOf(node, document).get(name), rest)
    : undefined;
}

/**
 * Returns the members of a map by key, including those from merge keys (`<<`).
 */
function membersOf(
  map: YAMLMap,
  document: Document,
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
      for (const source of sourcesOf(value, document)) {
        const merged = membersOf(source, document, new Set([...seen, map]));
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
function sourcesOf(value: unknown, document: Document): YAMLMap[] {
  const source = isAlias(value) ? value.resolve(document) : value;
  if (isSeq(source)) {
    return source.items.flatMap(item =>
      isSeq(item) ? [] : sourcesOf(item, document),
    );
  }
  return isMap(source) ? [source] : [];
}

/** Whether the node resolves to this value. */
export function resolvesTo(
  node: Node | undefined,
  value: Value,
  document: Document,
): boolean {
  if (isAlias(node)) {
    const target = node.resolve(document);
    return target !== undefined && resolvesTo(target, value, document);
  }
  if (isLongNumber(value)) {
    return (
      isScalar(node) &&
      typeof node.value !== 'string' &&
      node.source === String(value)
    );
  }
  if (isSeq(node)) {
    return (
      Array.isArray(value) &&
      value.length === node.items.length &&
      value.every((item, index) =>
        resolvesTo(asNode(node.items[index]), item, document),
      )
    );
  }
  if (isMap(node)) {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      return false;
    }
    const members = membersOf(node, document);
    const entries = Object.entries(value);
    return (
      entries.length === members.size &&
      entries.every(
        ([name, member]) =>
          members.has(name) && resolvesTo(members.get(name), member, document),
      )
    );
  }
  const written = isScalar(node) ? node.value : null;
  return comparable(written) === comparable(value);
}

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

/** A collection, and which of its items leads on. */
export interface Step {
  within: YAMLMap | YAMLSeq;
  index: number;
}

/** Where a key leads to in a document. */
export interface Location {
  steps: Step[];
  /** What is there, or the last that exists on the way; undefined for nothing. */
  node: Node | undefined;
  /** What of the key does not exist, and would have to be made. */
  missing: KeySegment[];
  /** What the missing key has by a merge (`<<`). */
  merged?: Node;
}

/**
 * Follows a key through a region, as far as it exists.
 *
 * @throws TerminalError when it leads through an alias or a plain value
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
        `'${here}' is an alias (*${node.source}). Change the value where it has its anchor (&${node.source}), or set '${here}' as a whole.`,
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
          `'${inner}' comes from another place of the file by a merge key (<<), so that a part of it cannot be set here. Set it there, or set '${inner}' as a whole.`,
        );
      }
      return { steps, node, missing, merged };
    }
    steps.push(step);
    node = valueAt(step);
  }
  return { steps, node, missing: [] };
}

/** What the item holds. */
export function valueAt({ within, index }: Step): Node | undefined {
  return asNode(
    isMap(within) ? within.items[index].value : within.items[index],
  );
}

/** Undefined when there is no such member. */
function stepInto(
  node: Node | undefined,
  { key, index }: KeySegment,
  here: string,
  first: number,
): Step | undefined {
  if (isSeq(node)) {
    if (!/^\d+$/.test(key)) {
      throw new TerminalError(
        `'${here}' is a list. Name an element by its number, as in ${here}[0].`,
      );
    }
    const place = Number(key) - first;
    return place < node.items.length
      ? { within: node, index: place }
      : undefined;
  }
  if (!isMap(node)) {
    throw new TerminalError(
      `'${here}' is a plain value and has no key '${key}'.`,
    );
  }
  if (index) {
    throw new TerminalError(
      `'${here}' is not a list and has no element [${key}].`,
    );
  }
  const place = node.items.findIndex(item => keyText(item.key) === key);
  return place < 0 ? undefined : { within: node, index: place };
}

/** Finds what an alias stands for. */
export type Resolve = (alias: Alias) => Node | undefined;

/** Finds what aliases stand for, in the region or around it. */
export function resolver(document: Document, region: Region): Resolve {
  return (alias: Alias) =>
    alias.resolve(document) ?? anchoredAround(region, alias.source);
}

/**
 * The members of a map by their keys, with those that it has by merge keys
 * (`<<`), as a reader of the file gets them.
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

/** Whether a reader of the file gets this value already. */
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

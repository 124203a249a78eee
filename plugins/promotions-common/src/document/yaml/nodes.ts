import {
  Alias,
  Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Node,
  Pair,
  Scalar,
  YAMLMap,
} from 'yaml';

/** The node that each alias resolves to. */
export type Anchors = ReadonlyMap<Alias, Node | undefined>;

/** Resolves all aliases in one pass, each to the nearest preceding anchor. */
export function findAnchors(document: Document.Parsed): Anchors {
  const anchorsByName = new Map<string, Node>();
  const aliases = new Map<Alias, Node | undefined>();
  const walk = (node: unknown) => {
    if (isAlias(node)) {
      aliases.set(node, anchorsByName.get(node.source));
      return;
    }
    if (isScalar(node) || isMap(node) || isSeq(node)) {
      if (node.anchor) {
        anchorsByName.set(node.anchor, node);
      }
    }
    if (isMap(node)) {
      node.items.forEach(pair => {
        walk(pair.key);
        walk(pair.value);
      });
    } else if (isSeq(node)) {
      node.items.forEach(walk);
    }
  };
  walk(document.contents);
  return aliases;
}

/** Whether the key is an unquoted `<<`. */
export function isMergeKey(key: unknown): boolean {
  return isScalar(key) && key.value === '<<' && key.type === Scalar.PLAIN;
}

/** Returns a key as a string, or undefined if it is null or not a scalar. */
export function keyText(key: unknown): string | undefined {
  if (!isScalar(key) || key.value === null || key.value === undefined) {
    return undefined;
  }
  return sourceText(key) ?? String(key.value);
}

/** Returns the source text of a number or boolean, such as `1.10` for 1.1. */
export function sourceText(node: unknown): string | undefined {
  return isScalar(node) &&
    (typeof node.value === 'number' || typeof node.value === 'boolean')
    ? node.source
    : undefined;
}

/** Whether the number round-trips to its source text. */
export function isExact(value: number, text: string): boolean {
  return Number.isFinite(value) && String(value) === text.replace(/^\./, '0.');
}

/** Resolves an alias, and returns other nodes unchanged. */
export function resolved(node: unknown, anchors: Anchors): unknown {
  return isAlias(node) ? anchors.get(node) : node;
}

/** Returns the maps that a merge key includes, in order of precedence. */
export function mergedMaps(pair: Pair, anchors: Anchors): unknown[] {
  const value = resolved(pair.value, anchors);
  return isSeq(value) ? value.items : [pair.value];
}

const pairs = new WeakMap<YAMLMap, ReadonlyMap<string | undefined, Pair>>();

/** Indexes the pairs of a map by key. The first duplicate wins. */
function ownPairs(map: YAMLMap): ReadonlyMap<string | undefined, Pair> {
  let cached = pairs.get(map);
  if (!cached) {
    cached = new Map(
      map.items
        .filter(pair => !isMergeKey(pair.key))
        .map((pair): [string | undefined, Pair] => [keyText(pair.key), pair])
        .reverse(),
    );
    pairs.set(map, cached);
  }
  return cached;
}

/** Finds the pair for a key in a map or the maps that it merges. */
export function findPair(
  map: YAMLMap,
  key: string,
  anchors: Anchors,
  seen: Set<unknown> = new Set(),
): Pair | undefined {
  const own = ownPairs(map).get(key);
  if (own) {
    return own;
  }
  seen.add(map);
  for (const merge of map.items.filter(pair => isMergeKey(pair.key))) {
    for (const candidate of mergedMaps(merge, anchors)) {
      const merged = resolved(candidate, anchors);
      const found =
        isMap(merged) &&
        !seen.has(merged) &&
        findPair(merged, key, anchors, seen);
      if (found) {
        return found;
      }
    }
  }
  return undefined;
}

export function offsetOf(node: unknown): number | undefined {
  return (node as { range?: [number, number, number] } | null)?.range?.[0];
}

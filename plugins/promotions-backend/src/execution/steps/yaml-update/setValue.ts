import { isLongNumber } from '@promotions/backstage-plugin-promotions-common/internal';
import { Document, isMap, isSeq, Node, Pair } from 'yaml';
import { KeySegment } from '../files/keyPath';
import {
  nestValue,
  keyNotFound,
  ExistingKeys,
  assertDotsQuoted,
  assertNoGap,
} from '../files/missingKeys';
import { keyText, Source } from './document';
import { insertions } from './insert';
import { lineBreakAt } from './lines';
import { locate, PathStep, resolvesTo } from './locate';
import { replacements } from './replace';
import { firstValidEdit } from './verify';
import { Value } from '../files/value';
import { formatBlock, Style } from './write';

/**
 * Sets one value, and preserves comments, whitespace, quotes and order. Aliases
 * (`*name`) of the value follow the change.
 *
 * @param create - whether to create missing parts of the key path
 * @throws TerminalError if the key does not exist or does not fit the document
 */
export function setValue(
  source: Source,
  key: KeySegment[],
  value: Value,
  { create, style }: { create: boolean; style: Style },
): Source {
  const { text, document } = source;
  const { steps, node, missing, merged } = locate(document, key);
  if (missing.length > 0) {
    const existing = existingKeysIn(node);
    assertDotsQuoted(key, steps.length, existing);
    if (!create && !merged) {
      throw keyNotFound(key, steps.length, existing);
    }
  }
  const old = missing.length > 0 ? merged : node;
  if ((missing.length === 0 || old) && resolvesTo(old, value, document)) {
    return source;
  }
  if (missing.length > 0 && (isMap(node) || isSeq(node))) {
    const [{ key: name }, ...inner] = missing;
    const added = { key: name, value: nestValue(value, inner) };
    assertNoGap(node.items.length, isSeq(node) ? Number(name) : undefined);
    const items: unknown[] = node.items;
    const item = nodeOf(added.value);
    return firstValidEdit(
      document,
      key,
      insertions(text, node, added, style),
      () => items.push(isMap(node) ? new Pair(nodeOf(name), item) : item),
    );
  }
  const nested = nestValue(value, missing);
  // The anchor and the tag are kept when a value changes.
  const replacement = Object.assign(nodeOf(nested), {
    anchor: node?.anchor,
    tag: node?.tag,
  });
  return firstValidEdit(
    document,
    key,
    steps.length > 0
      ? replacements(text, steps, nested, style)
      : [appendToEmpty(text, nested, style)],
    () => replaceNode(document, steps.at(-1), replacement),
  );
}

function existingKeysIn(node: Node | undefined): ExistingKeys {
  if (isMap(node)) {
    return node.items.map(item => keyText(item.key));
  }
  return isSeq(node) ? node.items.length : undefined;
}

/** Converts a long number to what the parser returns for it. */
function asParsed(_key: unknown, value: unknown): unknown {
  if (!isLongNumber(value)) {
    return value;
  }
  return /[.e]/i.test(String(value)) ? Number(value) : BigInt(String(value));
}

function nodeOf(value: Value): Node {
  return new Document(value, asParsed, { aliasDuplicateObjects: false })
    .contents!;
}

function replaceNode(
  document: Document,
  step: PathStep | undefined,
  node: Node,
) {
  if (!step) {
    document.contents = node;
  } else if (isMap(step.within)) {
    step.within.items[step.index].value = node;
  } else {
    step.within.items[step.index] = node;
  }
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

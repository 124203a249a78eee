import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { findNodeAtLocation, Node } from 'jsonc-parser';
import { isDeepStrictEqual } from 'node:util';
import { appendItem, Span } from '../files/brackets';
import { runInSlices } from '../../../lib/timeSlices';
import { membersOf, readJson, valueOf } from '../files/json';
import { formatKey, KeySegment } from '../files/keyPath';
import { assertMap, itemIndex } from '../files/listItems';
import {
  nestValue,
  keyNotFound,
  assertDotsQuoted,
  assertNoGap,
} from '../files/missingKeys';
import { formatPosition } from '../files/errors';
import { readExactNumber } from '../files/numbers';
import { KeyUpdate } from '../files/updates';
import { Value } from '../files/value';
import { JsonStyle, detectJsonStyle, writeJson } from './writeJson';

/**
 * Sets values in a JSON text, in order, and preserves key order, whitespace and
 * comments. Reparses only when a key is added or overlaps an earlier edit.
 *
 * @throws TerminalError if the text is not JSON or a key does not exist
 */
export async function editJson(
  text: string,
  updates: KeyUpdate[],
): Promise<string> {
  return runInSlices(applyUpdates(text, updates));
}

function* applyUpdates(
  before: string,
  updates: KeyUpdate[],
): Generator<void, string> {
  const style = detectJsonStyle(before);
  let text = before;
  let root = readJson(text);
  let replaced: Replacement[] = [];
  for (const { key, value, create } of updates) {
    yield;
    let location = locate(text, root, key);
    if (
      location.rest.length > 0 ||
      replaced.some(each => overlaps(each, location.last))
    ) {
      text = applyReplacements(text, replaced);
      replaced = [];
      root = readJson(text);
      location = locate(text, root, key);
    }
    const { rest, last } = location;
    if (rest.length > 0) {
      assertCanCreate(key, location, create);
      text = insertKey(text, last, rest, value, style);
      root = readJson(text);
    } else if (
      !isDeepStrictEqual(valueOf(text, last, readExactNumber), value)
    ) {
      const isShort = last.type === 'array' || last.type === 'object';
      const column =
        isShort && last.children?.length && !textOf(text, last).includes('\n')
          ? undefined
          : indentationOf(text, last);
      const written = writeJson(value, style, column);
      replaced.push({ ...spanOf(last), written });
    }
  }
  return applyReplacements(text, replaced);
}

interface Replacement extends Span {
  written: string;
}

function overlaps(a: Span, node: Node): boolean {
  const { start, end } = spanOf(node);
  return a.start < end && start < a.end;
}

function spanOf({ offset, length }: Node): Span {
  return { start: offset, end: offset + length };
}

function textOf(text: string, { offset, length }: Node): string {
  return text.slice(offset, offset + length);
}

function applyReplacements(text: string, replaced: Replacement[]): string {
  const parts: string[] = [];
  let position = 0;
  for (const { start, end, written } of [...replaced].sort(
    (a, b) => a.start - b.start,
  )) {
    parts.push(text.slice(position, start), written);
    position = end;
  }
  return parts.join('') + text.slice(position);
}

interface KeyLocation {
  /** The segments that do not exist. */
  rest: KeySegment[];
  /** The node at the key, or its deepest existing ancestor. */
  last: Node;
}

function locate(text: string, root: Node, key: KeySegment[]): KeyLocation {
  let last = root;
  for (const [position, segment] of key.entries()) {
    const path = formatKey(key.slice(0, position)) || 'the document';
    const next = stepInto(text, last, segment, path);
    if (!next) {
      return { rest: key.slice(position), last };
    }
    last = next;
  }
  return { rest: [], last };
}

/** Returns undefined if the member does not exist. */
function stepInto(
  text: string,
  node: Node,
  segment: KeySegment,
  path: string,
): Node | undefined {
  const { key } = segment;
  if (node.type === 'array') {
    const items = node.children ?? [];
    return items[
      itemIndex(items, key, path, (item, field) => {
        const found = findNodeAtLocation(item, field);
        return found?.type === 'number'
          ? textOf(text, found)
          : found?.value?.toString();
      })
    ];
  }
  assertMap(node.type === 'object', segment, path);
  const found = membersOf(node).filter(member => member.key === key);
  if (found.length > 1) {
    throw new TerminalError(
      `'${path}' has a duplicate key '${key}' ${formatPosition(
        text,
        found[1].value?.offset ?? node.offset,
      )}. Remove one of them.`,
    );
  }
  return found[0]?.value;
}

function assertCanCreate(
  key: KeySegment[],
  { rest, last }: KeyLocation,
  create: boolean,
) {
  const depth = key.length - rest.length;
  const length = last.children?.length ?? 0;
  const present =
    last.type === 'array' ? length : membersOf(last).map(member => member.key);
  assertDotsQuoted(key, depth, present);
  if (!create) {
    throw keyNotFound(key, depth, present);
  }
  assertNoGap(length, last.type === 'array' ? Number(rest[0].key) : undefined);
}

/** Adds the missing segments of a key to its deepest existing node. */
function insertKey(
  text: string,
  node: Node,
  [{ key }, ...inner]: KeySegment[],
  value: Value,
  style: JsonStyle,
): string {
  const name =
    node.type === 'array'
      ? ''
      : `${JSON.stringify(key)}:${style.hasSpaces ? ' ' : ''}`;
  const write = (column?: string) =>
    name + writeJson(nestValue(value, inner), style, column);
  const { start, end } = spanOf(node);
  const items = (node.children ?? []).map(spanOf);
  if (items.length > 0) {
    return appendItem(
      text,
      { start, end, items },
      { write, comment: /\/\/[^\n]*|\/\*[^]*?\*\// },
    );
  }
  const inside = text.slice(start + 1, end - 1);
  const comments = inside.trimEnd();
  const whitespace = inside.slice(comments.length);
  const column = indentationOf(text, node);
  const hasLines = column !== undefined || whitespace.includes('\n');
  const innerColumn = hasLines ? (column ?? '') + style.indent : undefined;
  return [
    text.slice(0, start + 1),
    comments,
    hasLines ? style.lineBreak + innerColumn : '',
    write(innerColumn),
    whitespace.includes('\n') ? whitespace : '',
    hasLines && !whitespace.includes('\n') ? style.lineBreak + column : '',
    text.slice(end - 1),
  ].join('');
}

/**
 * Returns the indentation of a value's line, or undefined if anything but its
 * key precedes it.
 */
function indentationOf(text: string, node: Node): string | undefined {
  const { offset } = node.parent?.type === 'property' ? node.parent : node;
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);
  return line.replace(/^\uFEFF/, '').trim() === ''
    ? line.replace(/^\uFEFF/, '')
    : undefined;
}

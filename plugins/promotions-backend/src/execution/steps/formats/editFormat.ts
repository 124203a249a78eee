import { isLongNumber } from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { runInSlices } from '../../../lib/timeSlices';
import { formatPosition } from '../files/errors';
import { formatKey, KeySegment } from '../files/keyPath';
import { assertMap, itemIndex } from '../files/listItems';
import { assertDotsQuoted, keyNotFound } from '../files/missingKeys';
import { KeyUpdate } from '../files/updates';
import { FileFormat, FileNode, parseTree, Scalar } from './fileTree';
import { FormatName, FORMATS, keyInFormat } from './formats';

interface Edit {
  format: FormatName;
  text: string;
  updates: KeyUpdate[];
}

/**
 * Sets scalars in order, and changes no other character.
 *
 * @throws TerminalError if the text is invalid, or a key is missing or ambiguous
 */
export function editFormat(edit: Edit): Promise<string> {
  return runInSlices(applyEach(edit));
}

function* applyEach(edit: Edit): Generator<void, string> {
  const format = FORMATS[edit.format];
  let { text } = edit;
  let root = parseTree(format, text);
  for (const update of edit.updates) {
    yield;
    const key = keyInFormat(edit.format, update.key);
    if (typeof update.value === 'object' && !isLongNumber(update.value)) {
      throw new TerminalError(
        `Cannot set '${nameOf(
          format,
          key,
        )}' to a list, a map or null. Set each text, number or boolean by its own key.`,
      );
    }
    const value = format.isFlat ? String(update.value) : update.value;
    const nodes = locate(format, text, root, key);
    const node = nodes.at(key.length);
    if (hasValue(text, node, value) && !node?.problem) {
      continue;
    }
    if (node) {
      text = replaceValue(format, text, node, key, value);
      root = parseTree(format, text);
    } else {
      assertCanCreate(nodes, key, update.create);
      [text, root] = addKey(format, text, nodes, key, value);
    }
  }
  return text;
}

function hasValue(text: string, node: FileNode | undefined, value: Scalar) {
  return node && isLongNumber(value)
    ? text.slice(node.start, node.end) === String(value)
    : node?.value === value;
}

/** Returns the root, and the node of each segment as far as the key exists. */
function locate(
  format: FileFormat,
  text: string,
  root: FileNode,
  key: KeySegment[],
): FileNode[] {
  const nodes = [root];
  for (const [depth, segment] of key.entries()) {
    const { items, members } = nodes[depth];
    const path = formatKey(key.slice(0, depth)) || 'the document';
    let found: Array<FileNode | undefined>;
    if (items) {
      const read = (item: FileNode, field: string[]) =>
        fieldText(text, item, field);
      found = [items[itemIndex(items, segment.key, path, read)]];
    } else {
      assertMap(members !== undefined, segment, path);
      found = members.flatMap(([name, it]) => (name === segment.key ? it : []));
    }
    const [first, second] = found;
    if (!first) {
      break;
    }
    if (second) {
      const [at, again] = [first, second].map(it =>
        formatPosition(text, it.start),
      );
      const name = nameOf(format, key.slice(0, depth + 1));
      throw new TerminalError(
        `'${name}' is set ${at} and again ${again}. Remove one of them.`,
      );
    }
    nodes.push(first);
  }
  return nodes;
}

function fieldText(text: string, item: FileNode, field: string[]) {
  const node = field.reduce<FileNode | undefined>(
    (parent, name) => parent?.members?.find(([key]) => key === name)?.[1],
    item,
  );
  return typeof node?.value === 'number'
    ? text.slice(node.start, node.end)
    : node?.value?.toString();
}

function replaceValue(
  format: FileFormat,
  text: string,
  { start, end, members, items, problem }: FileNode,
  key: KeySegment[],
  value: Scalar,
): string {
  const cause =
    members || items ? 'It is a list or map. Set a key inside it.' : problem;
  if (cause) {
    const at = formatPosition(text, start);
    throw new TerminalError(
      `Cannot set '${nameOf(format, key)}' ${at}. ${cause}`,
    );
  }
  const encoded = format.encode(value, text.slice(start, end));
  return text.slice(0, start) + encoded + text.slice(end);
}

function assertCanCreate(nodes: FileNode[], key: KeySegment[], may: boolean) {
  const depth = nodes.length - 1;
  const { items, members } = nodes[depth];
  const existing = items?.length ?? members?.map(([name]) => name);
  assertDotsQuoted(key, depth, existing);
  if (!may) {
    throw keyNotFound(key, depth, existing);
  }
}

/** Adds a line to the innermost map that has room, and checks the result. */
function addKey(
  format: FileFormat,
  text: string,
  nodes: FileNode[],
  key: KeySegment[],
  value: Scalar,
): [string, FileNode] {
  const depth = nodes.map(it => it.append !== undefined).lastIndexOf(true);
  const { offset, indent = '' } = nodes[depth].append!;
  const names = key.slice(depth).map(segment => segment.key);
  const line = indent + format.assignment(names, format.encode(value, ''));
  const lineBreak = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
  const at = Math.max(offset, text.startsWith('\uFEFF') ? 1 : 0);
  const before = text.slice(0, at);
  const added = /(^\uFEFF?|[\r\n])$/.test(before)
    ? line + lineBreak
    : lineBreak + line;
  const edited = before + added + text.slice(at);
  try {
    const root = parseTree(format, edited);
    if (
      hasValue(edited, locate(format, edited, root, key).at(key.length), value)
    ) {
      return [edited, root];
    }
  } catch {
    // The line conflicts with an inline table, a one-line object or a list.
  }
  throw new TerminalError(
    `Cannot add '${nameOf(
      format,
      key,
    )}' on a line of its own. Add it manually.`,
  );
}

function nameOf(format: FileFormat, key: KeySegment[]): string {
  return format.isFlat ? key[0].key : formatKey(key);
}

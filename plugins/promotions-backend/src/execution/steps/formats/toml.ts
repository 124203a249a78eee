import {
  isLongNumber,
  toLongNumber,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { AST, ParseError, parseTOML } from 'toml-eslint-parser';
import { doubleQuoted, FileFormat, FileNode, syntaxError } from './fileTree';

function parseProgram(text: string): AST.TOMLProgram {
  try {
    return parseTOML(text, { tomlVersion: '1.1' });
  } catch (error) {
    throw error instanceof ParseError
      ? syntaxError('TOML', error.message, text, error.index)
      : error;
  }
}

/** Nests the tables that headers and dotted keys define in any order. */
class TableTree {
  readonly #children = new Map<FileNode, Map<string | number, FileNode>>();

  /** Returns the table at a path, and creates what is missing. */
  open(from: FileNode, path: Array<string | number>, source: AST.TOMLNode) {
    const [start, end] = source.range;
    return path.reduce((parent, name, depth) => {
      const children = this.#children.get(parent) ?? new Map();
      this.#children.set(parent, children);
      if (!children.has(name)) {
        const child: FileNode =
          typeof path[depth + 1] === 'number'
            ? { start, end, items: [] }
            : { start, end, members: [] };
        children.set(name, child);
        parent.items?.push(child);
        parent.members?.push([String(name), child]);
      }
      return children.get(name);
    }, from);
  }

  assign(table: FileNode, pair: AST.TOMLKeyValue) {
    const path = pair.key.keys.map(it => ('name' in it ? it.name : it.value));
    const name = path.pop()!;
    this.open(table, path, pair).members!.push([name, this.#node(pair.value)]);
  }

  #node(source: AST.TOMLContentNode): FileNode {
    const [start, end] = source.range;
    if (source.type === 'TOMLArray') {
      return { start, end, items: source.elements.map(it => this.#node(it)) };
    }
    if (source.type === 'TOMLValue') {
      return { start, end, value: scalarOf(source) };
    }
    const table = { start, end, members: [] };
    source.body.forEach(pair => this.assign(table, pair));
    return table;
  }
}

/** Dates, `inf` and `nan` become text, because JSON has none. */
function scalarOf(node: AST.TOMLValue) {
  if ('datetime' in node) {
    return node.datetime;
  }
  if (node.kind === 'integer' && !Number.isSafeInteger(node.value)) {
    return toLongNumber(String(node.bigint));
  }
  return node.kind === 'float' && !Number.isFinite(node.value)
    ? String(node.value)
    : node.value;
}

function exceeds64Bits(literal: string): boolean {
  return (
    /^-?\d+$/.test(literal) &&
    BigInt.asIntN(64, BigInt(literal)) !== BigInt(literal)
  );
}

export const toml: FileFormat = {
  parse(text) {
    const root: FileNode = { start: 0, end: text.length, members: [] };
    const tree = new TableTree();
    const lineAfter = ({ range }: AST.TOMLNode) => ({
      offset: text.indexOf('\n', range[1]) + 1 || text.length,
    });
    root.append = { offset: 0 };
    for (const entry of parseProgram(text).body[0].body) {
      if (entry.type === 'TOMLKeyValue') {
        tree.assign(root, entry);
        root.append = lineAfter(entry);
      } else {
        const table = tree.open(root, entry.resolvedKey, entry);
        entry.body.forEach(pair => tree.assign(table, pair));
        table.append = lineAfter(entry.body.at(-1) ?? entry);
      }
    }
    return root;
  },
  encode(value, old) {
    if (isLongNumber(value) && exceeds64Bits(String(value))) {
      throw new TerminalError(
        `${value} does not fit the 64 bits of a TOML integer. To write it as text, use \`string(…)\`.`,
      );
    }
    if (typeof value !== 'string') {
      return String(value);
    }
    return old.startsWith("'") && !/['\p{Cc}]/u.test(value)
      ? `'${value}'`
      : doubleQuoted(value);
  },
  assignment: (key, encoded) =>
    `${key
      .map(name => (/^[\w-]+$/.test(name) ? name : doubleQuoted(name)))
      .join('.')} = ${encoded}`,
};

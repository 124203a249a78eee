import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { Node, ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import { formatPosition } from './errors';
import { numberOf, ReadNumber } from './numbers';

/** Allows comments and trailing commas, which many tools write. */
const OPTIONS = { allowTrailingComma: true, disallowComments: false };

/**
 * Parses a JSON file into a syntax tree.
 *
 * @throws TerminalError with the line and column of a syntax error
 */
export function readJson(text: string): Node {
  const errors: ParseError[] = [];
  // Replace a byte order mark with a space, to keep the offsets.
  const root = parseTree(text.replace(/^\uFEFF/, ' '), errors, OPTIONS);
  const [error] = errors;
  if (error) {
    throw new TerminalError(
      `Invalid JSON: ${humanize(
        printParseErrorCode(error.error),
      )} ${formatPosition(text, error.offset)}.`,
    );
  }
  if (!root) {
    throw new TerminalError('Invalid JSON: the file is empty.');
  }
  return root;
}

/** Whether a YAML file is also JSON, in which case edits must keep it JSON. */
export function isJson(text: string): boolean {
  if (!/^\uFEFF?\s*(?:\{|\[[^]*\{)\s*"/.test(text)) {
    return false;
  }
  try {
    return Boolean(JSON.parse(text.replace(/^\uFEFF/, '')));
  } catch {
    return false;
  }
}

/** Converts `ValueExpected` to `value expected`. */
function humanize(code: string): string {
  return code.replace(/(?<=[a-z])([A-Z])/g, ' $1').toLowerCase();
}

/** Returns the members of an object in file order. */
export function membersOf(node: Node): Array<{ key: string; value?: Node }> {
  return (node.children ?? []).map(({ children = [] }) => ({
    key: String(children[0]?.value),
    value: children[1],
  }));
}

/** Returns the value of a node. */
export function valueOf(
  text: string,
  node: Node,
  readNumber: ReadNumber = value => value,
): unknown {
  switch (node.type) {
    case 'object':
      return Object.fromEntries(
        membersOf(node).map(({ key, value }) => [
          key,
          value && valueOf(text, value, readNumber),
        ]),
      );
    case 'array':
      return (node.children ?? []).map(child =>
        valueOf(text, child, readNumber),
      );
    case 'number': {
      const literal = text.slice(node.offset, node.offset + node.length);
      return readNumber(numberOf(literal), literal);
    }
    default:
      return node.value;
  }
}

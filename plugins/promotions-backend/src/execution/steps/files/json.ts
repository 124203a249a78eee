import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { Node, ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import { placeOf } from './mistakes';

/** Comments and commas at the end are read: many tools write such JSON. */
const OPTIONS = { allowTrailingComma: true, disallowComments: false };

/**
 * Reads the text of a JSON file.
 *
 * @throws TerminalError with line and column of what is wrong
 */
export function readJson(text: string): Node {
  const errors: ParseError[] = [];
  // A byte-order mark is none of its business.
  const root = parseTree(text.replace(/^\uFEFF/, ' '), errors, OPTIONS);
  const [error] = errors;
  if (error) {
    throw new TerminalError(
      `The file is not JSON: ${words(
        printParseErrorCode(error.error),
      )} ${placeOf(text, error.offset)}.`,
    );
  }
  if (!root) {
    throw new TerminalError('The file is empty, which is not JSON.');
  }
  return root;
}

/** Whether a YAML file is to stay JSON, which YAML is a superset of. */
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

/** `value expected` from `ValueExpected`. */
function words(code: string): string {
  return code.replace(/(?<=[a-z])([A-Z])/g, ' $1').toLowerCase();
}

/** The members of an object, in the order of the file. */
export function membersOf(node: Node): Array<{ key: string; value?: Node }> {
  return (node.children ?? []).map(({ children = [] }) => ({
    key: String(children[0]?.value),
    value: children[1],
  }));
}

/**
 * The value of a node. Whole numbers that JavaScript cannot hold are text, with
 * all their digits.
 */
export function valueOf(text: string, node: Node): unknown {
  switch (node.type) {
    case 'object':
      return Object.fromEntries(
        membersOf(node).map(({ key, value }) => [
          key,
          value && valueOf(text, value),
        ]),
      );
    case 'array':
      return (node.children ?? []).map(child => valueOf(text, child));
    case 'number':
      return numberOf(text.slice(node.offset, node.offset + node.length));
    default:
      return node.value;
  }
}

function numberOf(written: string): number | string {
  const number = Number(written);
  return Number.isInteger(number) && !Number.isSafeInteger(number)
    ? written
    : number;
}

import {
  isLongNumber,
  LongNumber,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { Span } from '../files/brackets';
import { formatPosition } from '../files/errors';
import { ReadNumber } from '../files/numbers';

export type Scalar = string | number | LongNumber | boolean;

/** A value in a file, and the span of its text. */
export interface FileNode extends Span {
  /** Set for a scalar. */
  value?: Scalar | null;
  /** Set for a map. Keys can repeat. */
  members?: Array<[key: string, node: FileNode]>;
  items?: FileNode[];
  /** Why the value cannot be replaced safely, and what to do about it. */
  problem?: string;
  /** The start of the line at which a member can be added to this map. */
  append?: { offset: number; indent?: string };
}

/** The syntax of a file format. */
export interface FileFormat {
  /** Whether the file has only text values, and keys whose dots are literal. */
  isFlat?: boolean;
  /** @throws TerminalError with the line of a syntax error */
  parse(text: string): FileNode;
  /**
   * @param old - the replaced text, whose quotes are kept if possible
   * @throws TerminalError if the format cannot express the value
   */
  encode(value: Scalar, old: string): string;
  /** Formats the line that sets a new key to an encoded value. */
  assignment(key: string[], encoded: string): string;
}

/** Parses a file. A byte order mark becomes a space, to keep the offsets. */
export function parseTree(format: FileFormat, text: string): FileNode {
  return format.parse(text.replace(/^\uFEFF/, ' '));
}

/** Creates the root of a file to whose end keys can be added. */
export function rootOf(text: string, members: FileNode['members']): FileNode {
  const end = text.length;
  return { start: 0, end, members, append: { offset: end } };
}

export function syntaxError(
  format: string,
  cause: string,
  text: string,
  offset: number,
): TerminalError {
  return new TerminalError(
    `Invalid ${format}: ${cause} ${formatPosition(text, offset)}.`,
  );
}

/** Converts a node to JSON. The last of repeated keys wins, as it does in use. */
export function toJson(
  text: string,
  node: FileNode,
  readNumber: ReadNumber,
): unknown {
  const convert = (child: FileNode) => toJson(text, child, readNumber);
  if (node.members) {
    return Object.fromEntries(
      node.members.map(([key, child]) => [key, convert(child)]),
    );
  }
  if (isLongNumber(node.value)) {
    return readNumber(String(node.value), String(node.value));
  }
  return typeof node.value === 'number'
    ? readNumber(node.value, text.slice(node.start, node.end))
    : (node.items?.map(convert) ?? node.value ?? null);
}

/** Formats a character as `\u00e9`. */
export function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Quotes text for TOML and HCL, which differ in their shorter escapes. */
export function doubleQuoted(text: string): string {
  const escaped = text
    .replace(/["\\]/g, '\\$&')
    .replaceAll('\n', '\\n')
    .replace(/\p{Cc}/gu, unicodeEscape);
  return `"${escaped}"`;
}

const ESCAPES: Record<string, string> = { n: '\n', r: '\r', t: '\t', f: '\f' };

/** Decodes backslash escapes. An unknown one stands for its character. */
export function unescape(text: string): string {
  return text.replace(/\\(u[\da-fA-F]{4}|U000[\da-fA-F]{5}|[^])/g, (_, code) =>
    code.length > 1
      ? String.fromCodePoint(parseInt(code.slice(1), 16))
      : (ESCAPES[code] ?? code),
  );
}
